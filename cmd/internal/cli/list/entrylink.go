package list

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func entryLinkCmd(env *cli.Env) *cobra.Command {
	var other, reason string
	remove := false
	cmd := &cobra.Command{
		Use: "link ID", Short: "Link two warrants for one person, or remove a wrong link", Args: cli.ExactArgs(1, "the id of an entry"),
		Long: `Each entry keeps its case, its owner and its end. A search that finds one linked entry shows
them all, and a confirmation on one entry counts for all, so link only when you are sure.
The other entry may belong to another service. For one warrant that was entered twice, use
'vigie entry merge'.`,
		Example: "  vigie entry link SEN-0193… --same-person-as SEN-0192… --reason 'same fingerprints'\n" +
			"  vigie entry link SEN-0193… --remove --reason 'his brother'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if remove == (other != "") {
				return cli.Usagef("give either --same-person-as or --remove")
			}
			c := env.Client()
			e, err := cli.Answer[client.Entry](c.GetEntry(cmd.Context(), args[0], &client.GetEntryParams{}))
			if err != nil {
				return err
			}
			return patchEntry(cmd.Context(), env, c, e, map[string]string{"same_person_as": cmp.Or(other, "none"), "reason": reason})
		},
	}
	cmd.Flags().StringVar(&other, "same-person-as", "", "the id of another warrant for this person")
	cmd.Flags().BoolVar(&remove, "remove", false, "unlink this entry; the person's other entries stay linked")
	cli.AddReasonFlag(cmd, &reason, "a change of a link needs --reason")
	return cmd
}

func describeWarrant(o client.OtherWarrant) string {
	return fmt.Sprintf("%s: %s, %s, %s, %s", o.EntryId, cli.Dash(o.CaseReference), o.Origin.Authority, o.Action, o.Status)
}

func writeOtherWarrants(w *cli.Printer, others []client.OtherWarrant) {
	for _, o := range others {
		w.Field("other warrant", describeWarrant(o))
	}
}

// fetchOtherWarrants returns the entries that are linked with an entry, or nil if there are none.
func fetchOtherWarrants(ctx context.Context, env *cli.Env, id string) (*[]client.OtherWarrant, error) {
	e, err := cli.Answer[client.Entry](env.Client().GetEntry(ctx, id, &client.GetEntryParams{}))
	if err != nil || len(e.OtherWarrants) == 0 {
		return nil, err
	}
	return &e.OtherWarrants, nil
}
