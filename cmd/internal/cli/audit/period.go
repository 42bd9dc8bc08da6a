package audit

import (
	"time"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
)

// periodFlags are --since and --until of a command that reads the logs of all nodes.
type periodFlags struct{ since, until string }

func (p *periodFlags) add(cmd *cobra.Command) {
	cmd.Flags().StringVar(&p.since, "since", "", "start of the period: a day, or a time such as 2026-03-03T14:00, UTC (required)")
	cmd.Flags().StringVar(&p.until, "until", "", "end of the period, at most 92 days after its start (default: now)")
	cli.ReadFlags(cmd, cli.AsUsageReader(cli.ReadTime), "since", "until")
}

// read returns the period. A day given as its end counts whole.
func (p *periodFlags) read() (since, until time.Time, err error) {
	if since, err = parseTimeFlag(p.since, since); err != nil {
		return since, until, err
	}
	until, err = parseTimeFlag(p.until, until)
	if len(p.until) == len(time.DateOnly) {
		until = until.AddDate(0, 0, 1)
	}
	return since, until, err
}
