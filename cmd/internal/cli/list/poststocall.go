package list

import (
	"context"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// A command gives the linked posts so long to confirm a withdrawal, so that it names only those that need a call.
const (
	confirmWithin = 3 * time.Second
	confirmPause  = 250 * time.Millisecond
)

// tellPostsToCall names the edge posts that lack a withdrawal. Call it after anything that may take a record off the list.
func tellPostsToCall(ctx context.Context, env *cli.Env) {
	posts, err := awaitConfirmations(ctx, env.Client())
	if err != nil && !lacksRoute(err) && !env.JSON {
		env.Tell("Whether every edge post has this change is not known: see 'vigie today'.")
	}
	for _, line := range env.Language().DescribePostsToCall(posts) {
		env.Note("%s", cli.Printable(line))
	}
}

func awaitConfirmations(ctx context.Context, c *client.Client) ([]client.PostToCall, error) {
	mayConfirm := func(p client.PostToCall) bool { return p.Lacks && !p.CutOff }
	deadline := time.Now().Add(confirmWithin)
	for {
		list, err := cli.Answer[client.PostToCallList](c.ListPostsToCall(ctx, &client.ListPostsToCallParams{}))
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(list.Items, mayConfirm) || time.Now().After(deadline) {
			return list.Items, nil
		}
		time.Sleep(confirmPause)
	}
}
