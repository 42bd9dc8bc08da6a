package feed

import (
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func partnerExportCmd(env *cli.Env) *cobra.Command {
	params := &client.ExportPartnerFeedParams{}
	cmd := &cobra.Command{
		Use: "export COUNTRY FILE", Short: "Export the list for a partner as a file for a courier",
		Args: cli.ExactArgs(2, "a country code and the file to write"),
		Long: `Run the same command each week, after importing the partner's file. The file is signed, and
encrypted for the partner, so it can travel on any medium. It contains everything that the
partner may see, with up to 256 MiB of photos, so it makes up for any file that was lost.
The partner reads it with 'vigie partner import FILE'.

With --from, it contains only the changes after that step, and is smaller.

The file also tells the partner how much of its own list was verified here. If the partner
was restored from a backup and has no link, --lost-after sends back the part of its list
that it has lost.`,
		Example: "  vigie partner export MLI /media/usb/mali.vigie",
		RunE: func(cmd *cobra.Command, args []string) error {
			params.First = cmd.Flags().Changed("from") && params.From == 0
			bar := env.ProgressInBytes(0, "exporting")
			res, err := env.Client().ExportPartnerFeed(cmd.Context(), args[0], params)
			body, err := cli.Download(res, err)
			if err != nil {
				return cli.ExplainInterruption(cmd.Context(), err, cli.NoFileWritten)
			}
			n, err := cli.SaveBody(args[1], bar.Count(body))
			err = cli.ExplainInterruption(cmd.Context(), err, cli.NoFileWritten)
			return env.Confirm(err, "%s: %d bytes for %s%s", args[1], n, args[0], describeContents(res.Header.Get("X-Vigie-Contents")))
		},
	}
	cmd.Flags().Int64Var(&params.From, "from", 0, "how many steps the partner has verified")
	cmd.Flags().Int64Var(&params.LostAfter, "lost-after", 0,
		"how many steps of its own list the partner has left, as its 'vigie partner show' says")
	return cmd
}

// describeContents says what a file holds and lacks. It returns "" for a node that does not tell.
func describeContents(header string) string {
	var c client.CourierContents
	if json.Unmarshal([]byte(header), &c) != nil {
		return ""
	}
	text := fmt.Sprintf(". Entries: %d, reported documents: %d, new withdrawals: %d, hit reports: %d, disclosures: %d, photos: %d.",
		c.Entries, c.Documents, c.Withdrawals, c.HitReports, c.Disclosures, c.Photos)
	if c.LeftOut > 0 {
		text += fmt.Sprintf(" Photos left for later files, for lack of room or because this node lacks them: %d.", c.LeftOut)
	}
	return text
}
