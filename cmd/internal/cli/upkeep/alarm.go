package upkeep

import (
	"cmp"
	"errors"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
)

// AlarmCmd returns the command 'vigie alarm'.
func AlarmCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("alarm", "Have people told of the country's tasks",
		`The tasks of 'vigie today' go out by mail and by webhooks: when each begins and when it
ends, with a sign of life each morning. They name no traveller and no listed person.
'vigie settings show alarm' says who gets them, and through which mail server.`,
		&cobra.Command{
			Use: "test", Short: "Send a test to everybody who gets the alarm", Args: cli.NoArgs,
			Long: `The node that answers this command sends the test. Any voter may have to send an alarm,
so try each with --server.`,
			RunE: func(cmd *cobra.Command, _ []string) error {
				reply := cli.Receive[client.AlarmTrials](env.Client().TestAlarm(cmd.Context()))
				if reply.Err == nil && len(reply.Value.Items) == 0 {
					return hint.Wrap(errors.New("nobody gets the alarm"),
						"Name somebody: vigie settings set alarm.to=ADDRESS alarm.server=HOST --reason TEXT")
				}
				err := reply.Emit(env, func(w io.Writer, trials *client.AlarmTrials) {
					for _, t := range trials.Items {
						cli.Row(w, t.Receiver, cmp.Or(t.Fault, "has taken it"))
					}
				})
				if err == nil && slices.ContainsFunc(reply.Value.Items, func(t client.AlarmTrial) bool { return t.Fault != "" }) {
					return hint.Wrap(errors.New("the test did not reach everybody"), "'vigie settings show alarm' explains each setting.")
				}
				return err
			},
		})
}
