package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

func (p *program) erasuresCmd() *cobra.Command {
	params := &client.ListErasuresParams{}
	cmd := &cobra.Command{
		Use: "erasures", Short: "List what was erased, and where traces may be left", Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			page, err := answer[client.ErasureList](p.client().ListErasures(cmd.Context(), params))
			if err != nil {
				return err
			}
			return p.emit(page, func(w io.Writer) {
				row(w, "RECORD", "KIND", "ERASED", "BY", "REASON", "TRACES MAY BE LEFT ON")
				for _, e := range page.Items {
					row(w, e.Record, e.Kind, formatTime(e.ErasedAt), fmt.Sprintf("%.13s", e.ErasedBy), e.Reason, dash(strings.Join(e.TracesOn, " ")))
				}
				moreRow(w, cmd, "cursor", page.Next)
			})
		},
	}
	cmd.Flags().IntVar(&params.Limit, "limit", 100, "most to show, 1 to 500")
	cmd.Flags().StringVar(&params.Cursor, "cursor", "", "go on where the last page ended")
	p.linkTo(cmd)
	return cmd
}
