package upkeep

import (
	"io"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// ClockConfirmCmd returns the command 'vigie clock confirm'.
func ClockConfirmCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	cmd := &cobra.Command{
		Use: "confirm YYYY-MM-DD", Short: "Confirm today's date to a node whose clock is in doubt",
		Args: cli.ExactArgs(1, "today's date, as YYYY-MM-DD"),
		Long: `Take the date from a calendar, not from the node. The node's clock must show the same date.
Entries, keys and sessions that have expired by that date end permanently. The command needs
no quorum. It is refused while the other voters, or the post's home cluster, use another
time.`,
		Example: "  vigie clock confirm 2027-03-14",
		RunE: func(cmd *cobra.Command, args []string) error {
			day, err := time.Parse(time.DateOnly, args[0])
			if err != nil {
				return err
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{ConfirmDate: args[0]}); !goOn {
				return err
			}
			reply := cli.Receive[client.Clock](env.Client().ConfirmClock(cmd.Context(), client.ClockConfirmation{Date: args[0]}))
			return reply.Emit(env, func(w io.Writer, c *client.Clock) {
				cli.Rowf(w, "%s trusts its clock: it is %s. Entries ended by this: %d.",
					c.NodeName, day.Format("Monday, 2 January 2006"), c.EntriesEnding)
			})
		},
	}
	env.ReadArg(cmd, 0, "today's date", cli.AsUsageReader(cli.ReadDay))
	return env.WithLinkFlags(preview.AddFlags(cmd))
}
