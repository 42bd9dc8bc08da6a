package cli

import (
	"context"
	"errors"
	"slices"
	"time"

	"vigie/api/client"
)

// A command gives the linked posts so long to confirm a withdrawal, so that it names only those that need a call.
const (
	confirmWithin = 3 * time.Second
	confirmPause  = 250 * time.Millisecond
)

// TellWhomToCall names the posts and partners that lack a withdrawal. Call it after anything that may take a record off the list.
func TellWhomToCall(ctx context.Context, env *Env) {
	posts, err := awaitConfirmations(ctx, env.Client())
	if err != nil && !env.JSON {
		env.Tell("Whether every edge post has this change is not known: see 'vigie today'.")
	}
	for _, line := range env.Language().DescribePostsToCall(posts) {
		env.Note("%s", Printable(line))
	}
}

func awaitConfirmations(ctx context.Context, c *client.Client) ([]client.PostToCall, error) {
	mayConfirm := func(p client.PostToCall) bool { return p.Lacks && !p.CutOff }
	deadline := time.Now().Add(confirmWithin)
	for {
		list, err := Answer[client.PostToCallList](c.ListPostsToCall(ctx, &client.ListPostsToCallParams{}))
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(list.Items, mayConfirm) || time.Now().After(deadline) {
			return list.Items, nil
		}
		time.Sleep(confirmPause)
	}
}

// HasStatus reports whether the node has refused a request with that HTTP status.
func HasStatus(err error, status int) bool {
	var problem *ProblemError
	return errors.As(err, &problem) && problem.Status == status
}
