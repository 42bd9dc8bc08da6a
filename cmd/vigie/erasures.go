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
		Use: "erasures", Short: "List what was erased, and where traces may be left", Args: usage(cobra.NoArgs, "no arguments"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := p.dial()
			if err != nil {
				return err
			}
			page, err := answer[client.ErasureList](c.ListErasures(cmd.Context(), params))
			if err != nil {
				return err
			}
			return p.emit(page, func(w io.Writer) {
				row(w, "RECORD", "KIND", "ERASED", "BY", "REASON", "TRACES MAY BE LEFT ON")
				for _, e := range page.Items {
					row(w, e.Record, e.Kind, e.ErasedAt.UTC().Format(dateFormat), fmt.Sprintf("%.13s", e.ErasedBy), e.Reason, dash(strings.Join(e.TracesOn, " ")))
				}
				if page.Next != "" {
					row(w, "more:", nextPage(cmd, "cursor", page.Next))
				}
			})
		},
	}
	cmd.Flags().IntVar(&params.Limit, "limit", 100, "most to show, 1 to 500")
	cmd.Flags().StringVar(&params.Cursor, "cursor", "", "go on where the last page ended")
	p.linkTo(cmd)
	return cmd
}
