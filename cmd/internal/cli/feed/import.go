package feed

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist/feed"
)

func partnerImportCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "import FILE", Short: "Import the list that a partner sent as a file",
		Long: `Imports a file that the partner wrote with 'vigie partner export': its whole list, or the
changes since an earlier file. The file is encrypted for this country and signed by the
partner. Every node verifies it like data from the network, and data that fails changes
nothing. Add the partner first ('vigie partner add').

The file also says how much of this country's feed the partner has verified. If this country
has lost its latest changes, the file can bring them back
('vigie partner export --lost-after').

It is safe to skip a file, or to import one twice. A file that is older than the stored list
is refused. If a file does not fit the stored list, the error says which one to ask for.`,
		Example: "  vigie partner import /media/usb/MLI-2026-12-18.feed",
		Args:    cli.ExactArgs(1, "one file"),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := os.Open(args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			compare := env.WatchAlerts(cmd.Context())
			held, err := sendFeed(cmd.Context(), env, f)
			if err != nil {
				return cli.ExplainInterruption(cmd.Context(), fmt.Errorf("%s: %w", args[0], err),
					"The parts that the node has verified stay. Import the same file again for the rest.")
			}
			out := struct {
				*client.PartnerList
				Alerts *cli.AlertChange `json:"alerts,omitempty"`
			}{held, compare()}
			return env.Emit(out, func(w io.Writer) {
				fmt.Fprintln(w, cli.PartnerListLines([]client.PartnerList{*held}, "")[0])
				out.Alerts.Write(w)
			})
		},
	}
}

// sendFeed sends a courier's file to a node in pieces, and returns the state of the partner's list after the last
// piece.
func sendFeed(ctx context.Context, env *cli.Env, f *os.File) (*client.PartnerList, error) {
	file, err := scanFeed(f)
	if err != nil {
		return nil, err
	}
	c := env.Client()
	// Without an answer the whole file is sent, and the import says what is wrong.
	params := &client.GetPartnerParams{Consistency: client.GetPartnerParamsConsistencyLocal}
	if partner, err := cli.Answer[client.Partner](c.GetPartner(ctx, file.country, params)); err == nil {
		file.heldLeaves = uint64(partner.Receiving.Size)
	}
	var held *client.PartnerList
	bar := env.ProgressInBytes(file.size, "importing")
	err = splitFeed(file, bar.Add, func(piece []byte) (feed.BucketSet, error) {
		res, err := c.ImportPartnerFile(ctx, file.country, client.PartnerFile{File: piece})
		if held, err = cli.Answer[client.PartnerList](res, err); err != nil {
			return nil, err
		}
		// An older node does not say which buckets it wants, and gets all.
		return base64.StdEncoding.DecodeString(res.Header.Get("X-Vigie-Buckets"))
	})
	return held, err
}
