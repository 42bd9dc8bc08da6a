package partner

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
)

func countryReturnedCmd(env *cli.Env) *cobra.Command {
	params := &client.ListReturnedParams{}
	cmd := &cobra.Command{
		Use: "returned", Short: "After a loss: the records that partners and posts gave back", Args: cli.NoArgs,
		Long: `After 'vigie restore' and 'vigie recover', partner countries and edge posts hand in what
this country had signed for them since, as soon as they come. Entries are on the list
again as they were signed; what was withheld from all who held them is as in the backup,
or empty, and is named here: write it anew. Photos come back from whoever had looked at
them; those that nobody has are counted here. Entries that had been taken away from a
partner are suspended: withdraw them, or put them in force again. The list has what
nobody has changed since.`,
		Example: "  vigie country returned",
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.ReturnedList](env.Client().ListReturned(cmd.Context(), params))
			return reply.Emit(env, func(w io.Writer, page *client.ReturnedList) {
				cli.Row(w, "RECORD", "REVISION", "FROM", "CAME BACK", "TO DO")
				for _, r := range page.Items {
					cli.Row(w, r.Record, r.Revision, strings.Join(r.From, " "), cli.FormatTime(r.At), describeReturned(&r))
				}
				cli.MoreRow(w, cmd, "cursor", page.Next)
			})
		},
	}
	cli.AddPageFlags(cmd, &params.Limit, &params.Cursor, "most")
	return cmd
}

func describeReturned(r *client.ReturnedRecord) string {
	switch {
	case r.OffList && r.Kind == client.ReturnedRecordKindReport:
		return "withdrawn: report it anew if it still holds"
	case r.OffList:
		return "suspended: withdraw it, or put it in force again"
	}
	var words []string
	if len(r.Missing) > 0 {
		words = append(words, "write anew: "+cli.Join(r.Missing))
	}
	if r.LostPhotos > 0 {
		words = append(words, fmt.Sprintf("enrol anew: %d photos that nobody has who came", r.LostPhotos))
	}
	return cli.Dash(strings.Join(words, "; "))
}
