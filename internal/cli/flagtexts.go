package cli

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"vigie/watchlist/plaintext"
)

// CheckFlags refuses an unknown language, and control characters in any flag: some texts, such as the name of a new
// cluster's authority, are stored without passing the API.
func (env *Env) CheckFlags(cmd *cobra.Command, _ []string) (err error) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		text := f.Value.String()
		if list, ok := f.Value.(pflag.SliceValue); ok {
			text = strings.Join(list.GetSlice(), ",")
		}
		if control, place := plaintext.Find(text); place > 0 && err == nil {
			err = Usagef("--%s: character %d is the invisible control character %U: remove it, or type the text anew",
				f.Name, place, control)
		}
	})
	if err != nil || env.lang == "" {
		return err
	}
	return OneOf("--lang", env.lang, languages)
}
