package account

import (
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// PostAccountCmd builds the command for the accounts that an edge post has made itself.
func PostAccountCmd(env *cli.Env) *cobra.Command {
	var in client.PostAccountInput
	cmd := &cobra.Command{
		Use: "account POST LOGIN", Short: "Appoint or disable an account that was made at a post",
		Args: cli.ExactArgs(2, "the name of a post, and a login, a key's label or an id from 'vigie cluster post list'"),
		Long: `Run this command at the home cluster, for a local account: an account that was made at the
post. For accounts that were made at the home, use 'vigie user'.

A local account can decide referrals only after you appoint it with --decides. The
appointment ends when its password is renewed at the post. A disabled account or key stops
working, and the post cannot enable it again. A post that is cut off gets these changes when
its link returns.`,
		Example: "  vigie cluster post account kidira awa --decides\n  vigie cluster post account kidira moussa --disabled",
		RunE: func(cmd *cobra.Command, args []string) error {
			isSet := cmd.Flags().Changed
			if !isSet("decides") && !isSet("disabled") {
				return cli.Usagef("give --decides or --disabled; add =false to take it back")
			}
			posts, err := cli.Answer[client.EdgePostList](env.Client().ListEdgePosts(cmd.Context(), &client.ListEdgePostsParams{}))
			if err != nil {
				return err
			}
			account, err := findPostAccount(posts.Items, args[0], args[1])
			if err != nil {
				return err
			}
			if isSet("decides") {
				account.Decides, account.Renewed = in.Decides, false
			}
			if isSet("disabled") {
				account.Disabled = in.Disabled
			}
			put := client.PostAccountInput{Decides: account.Decides, Disabled: account.Disabled}
			err = cli.Check(env.Client().SetPostAccount(cmd.Context(), args[0], account.Id, put))
			return env.Confirm(err, "%s at %s: %s. The post learns of it as soon as it has a link.",
				account.Login, args[0], describePostAccount(account))
		},
	}
	cmd.Flags().BoolVar(&in.Decides, "decides", false, "the account decides as the post's second line")
	cmd.Flags().BoolVar(&in.Disabled, "disabled", false, "the account or key stops working at the post")
	return cmd
}

func findPostAccount(posts []client.EdgePost, post, name string) (none client.PostAccount, err error) {
	i := slices.IndexFunc(posts, func(p client.EdgePost) bool { return p.Name == post && p.State == client.EdgePostStateJoined })
	if i < 0 {
		return none, cli.Usagef("no post named %s has joined this cluster: see 'vigie cluster post list' at the home cluster", post)
	}
	var named []client.PostAccount
	for _, a := range watchlist.ValueOf(posts[i].Accounts) {
		if a.Id == name {
			return a, nil
		}
		if strings.EqualFold(a.Login, name) {
			named = append(named, a)
		}
	}
	if len(named) > 1 {
		named = slices.DeleteFunc(named, func(a client.PostAccount) bool { return a.Staff })
	}
	switch len(named) {
	case 0:
		return none, cli.Usagef("%s has reported no account %s: make it at the post, and wait until 'vigie cluster post list' shows it",
			post, name)
	case 1:
		return named[0], nil
	}
	return none, cli.Usagef("%s has several accounts or keys named %s: give the id from 'vigie cluster post list'", post, name)
}

func canDecide(a client.PostAccount) bool {
	return a.Decides && !a.Disabled && !a.Closed && watchlist.Role(a.Role).SecondLine()
}

func describePostAccount(a client.PostAccount) string {
	switch {
	case a.Disabled:
		return "disabled by the home"
	case a.Closed && a.Staff:
		return "on its way"
	case a.Closed:
		return "closed at the post"
	case canDecide(a):
		return "decides"
	case a.Renewed:
		return "renewed at the post, no longer decides"
	}
	return "does not decide"
}

// WritePostAccounts prints the accounts of the posts that are in service.
func WritePostAccounts(w io.Writer, posts []client.EdgePost) {
	for _, p := range posts {
		if p.State != client.EdgePostStateJoined || p.Accounts == nil {
			continue
		}
		cli.Row(w)
		cli.Row(w, "ACCOUNT AT "+p.Name, "ROLE", "STATE", "ID", "KEPT")
		for _, a := range *p.Accounts {
			role := string(a.Role)
			if a.Key {
				role += " (key)"
			}
			state, kept := describePostAccount(a), "at the post"
			if a.NotHeard {
				state += " (not heard yet)"
			}
			if a.Staff {
				kept = "at home"
			}
			cli.Row(w, a.Login, role, state, a.Id, kept)
		}
	}
}
