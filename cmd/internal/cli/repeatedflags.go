package cli

import (
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// refuseRepeatedFlags refuses a command line that gives two values to a flag that takes one, or to one key of --set. The parser
// would keep the last in silence. args is the whole command line, which cmd has parsed already.
func refuseRepeatedFlags(cmd *cobra.Command, args []string) error {
	flags := pflag.NewFlagSet(cmd.Name(), pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.AddFlagSet(cmd.Flags())
	given := map[string]string{}
	return flags.ParseAll(args, func(f *pflag.Flag, value string) error {
		name := "--" + f.Name
		if takesSeveral := strings.HasSuffix(f.Value.Type(), "Array") || strings.HasSuffix(f.Value.Type(), "Slice"); takesSeveral {
			key, _, isPair := strings.Cut(value, "=")
			if f.Name != "set" || !isPair {
				return nil
			}
			name += " " + key
		}
		if first, isRepeated := given[name]; isRepeated && first != value {
			return Usagef("%s is given twice, and takes one value: give it once", name)
		}
		given[name] = value
		return nil
	})
}
