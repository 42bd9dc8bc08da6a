package list

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func entryStopsCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use:   "stops [ID]",
		Short: "List the travellers who wait or are held because of your entries", Args: cli.Args(cobra.MaximumNArgs(1), "at most one id"),
		Long: `Lists the stops of the last 30 days, and older arrests, including those that partners have
reported. A post that is cut off may hold somebody who is not shown. Your tasks come last:
posts that wait for your answer, and persons to put back on the list.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			id := strings.Join(args, "")
			if id != "" {
				// A mistyped id must not read as "nobody is held".
				if err := cli.Check(env.Client().GetEntry(cmd.Context(), id, &client.GetEntryParams{Consistency: "local"})); err != nil {
					return err
				}
			}
			reply := cli.Receive[client.StopList](env.Client().ListStops(cmd.Context(), &client.ListStopsParams{EntryId: id}))
			return reply.Print(env, func(w *cli.Printer, list *client.StopList) {
				for _, stop := range list.Items {
					cli.Row(w, w.DescribeStop(stop))
				}
				if len(list.Items) == 0 {
					w.Rowf("Nobody is known to wait or to be held.")
				}
				cli.Lines(w, w.DescribeOwnerTasks(list, time.Now())...)
				cli.Lines(w, w.DescribeEndedStops(list)...)
			})
		},
	}
}

// fetchStops lists the stops on an entry, or on all of the caller's entries if id is "".
func fetchStops(ctx context.Context, env *cli.Env, id string) ([]client.Stop, error) {
	list, err := cli.Answer[client.StopList](env.Client().ListStops(ctx, &client.ListStopsParams{EntryId: id}))
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}

// lookForStops is fetchStops for a command that goes on if the node can't tell.
func lookForStops(ctx context.Context, env *cli.Env, id string) []client.Stop {
	stops, err := fetchStops(ctx, env, id)
	if err != nil && !env.JSON {
		env.Tell("The node could not tell who is held: ask the posts.")
	}
	return stops
}

func filterStops(stops []client.Stop, id string) []client.Stop {
	return slices.DeleteFunc(slices.Clone(stops), func(s client.Stop) bool { return s.EntryId != id })
}

func tellStops(env *cli.Env, stops []client.Stop) {
	for _, stop := range stops {
		env.Note("%s", cli.Printable(env.Language().DescribeStop(stop)))
	}
}

// tellTasks shows what the owner has to do about an entry that has just ended.
func tellTasks(ctx context.Context, env *cli.Env, written *client.EntryWritten) {
	params := client.ListStopsParams{EntryId: written.Id, MinIndex: written.Index}
	list, err := cli.Answer[client.StopList](env.Client().ListStops(ctx, &params))
	if err != nil {
		return // The entry has ended all the same, and 'vigie today' has the tasks.
	}
	for _, line := range env.Language().DescribeOwnerTasks(list, time.Now()) {
		env.Note("%s", cli.Printable(line))
	}
}
