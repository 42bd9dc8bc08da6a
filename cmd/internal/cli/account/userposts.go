package account

import (
	"context"
	"fmt"
	"io"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// postTimeout is how long a command gives a linked post to close an account, before it says that the post has not heard.
const postTimeout, postPollInterval = 5 * time.Second, 400 * time.Millisecond

// awaitPosts waits a moment for the posts at which an account is still open, and updates its warnings. The change itself is stored, so
// a failure leaves the warnings as they are.
func awaitPosts(ctx context.Context, c *client.Client, u *client.User) {
	ctx, cancel := context.WithTimeout(ctx, postTimeout)
	defer cancel()
	for isStillOpen(*u) {
		time.Sleep(postPollInterval)
		list, err := cli.Answer[client.UserList](c.ListUsers(ctx, &client.ListUsersParams{}))
		if err != nil {
			return
		}
		for _, now := range list.Items {
			if now.Id == u.Id {
				u.PostWarnings = now.PostWarnings
			}
		}
	}
}

// writePostWarnings prints each warning of the accounts once.
func writePostWarnings(w io.Writer, users ...client.User) {
	isWritten := map[string]bool{}
	for i := range users {
		for _, warning := range watchlist.ValueOf(users[i].PostWarnings) {
			text := "WARNING: " + warning.Advice.En
			switch warning.Code {
			case "not_heard":
				text = fmt.Sprintf("%s learns of %s as soon as it has a link.", warning.Name, users[i].Login)
			case "namesake":
				text += " See 'vigie cluster post account --help'."
			}
			if !isWritten[text] {
				cli.Rowf(w, "%s", text)
			}
			isWritten[text] = true
		}
	}
}

// nameLocalAccounts returns a sentence for each edge post that has made an account with a login.
func nameLocalAccounts(ctx context.Context, c *client.Client, login string) (text string) {
	posts, err := cli.Answer[client.EdgePostList](c.ListEdgePosts(ctx, &client.ListEdgePostsParams{}))
	if err != nil {
		return "" // The caller may lack the right to list the posts.
	}
	for _, p := range posts.Items {
		for _, a := range watchlist.ValueOf(p.Accounts) {
			isOpen := p.State == client.EdgePostStateJoined && !a.Disabled && !a.Closed
			if isOpen && !a.Staff && watchlist.SameOffice(a.Login, login) {
				text += fmt.Sprintf(" %s has made one: 'vigie cluster post account %[1]s %s --disabled' disables it.", p.Name, a.Login)
			}
		}
	}
	return text
}
