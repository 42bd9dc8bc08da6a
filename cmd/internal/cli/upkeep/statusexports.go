package upkeep

import (
	"fmt"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// describeExports says who took a copy of the list lately, and why.
func describeExports(notices []client.ExportNotice) (lines []string) {
	for _, n := range notices {
		by, what := n.By, fmt.Sprintf("%d entries as %s", n.Entries, n.Format)
		if n.Authority != "" {
			by += " (" + n.Authority + ")"
		}
		if n.Photos {
			what += ", with photos"
		}
		if n.Encrypted {
			what += ", encrypted"
		}
		lines = append(lines, fmt.Sprintf("LIST EXPORTED %s by %s: %s. Reason: %q.", cli.FormatTime(n.At), by, what, n.Reason))
	}
	return lines
}
