package account

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/node/account"
	"vigie/watchlist"
)

// KeyCmd returns the command 'vigie key'.
func KeyCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("key", "Create, list and revoke the API keys of machines", "",
		keyCreateCmd(env), keyListCmd(env), keyRevokeCmd(env), keyForgetCmd(env))
}

func keyCreateCmd(env *cli.Env) *cobra.Command {
	var role, post, service string
	var days int
	var templates bool
	cmd := &cobra.Command{
		Use: "create LABEL", Short: "Create a key; its secret is shown once",
		Example: "  vigie key create 'kiosk rosso' --role officer --post rosso --days 365",
		Args:    cli.ExactArgs(1, "a label"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if days < 0 {
				return cli.Usagef("--days: use 0 for a key without an end, or more")
			}
			c := env.Client()
			req := client.KeyCreate{Label: args[0], Role: client.Role(role), Post: post, Authority: service, Templates: templates}
			if days > 0 {
				req.ExpiresAt = time.Now().AddDate(0, 0, days).UTC().Truncate(time.Second)
			}
			k, err := cli.Answer[client.KeyCreated](c.CreateKey(cmd.Context(), &client.CreateKeyParams{IdempotencyKey: cli.IdempotencyKey()}, req))
			if err != nil {
				return err
			}
			// The write may have gone through another node: wait until the one that was
			// asked knows the key, so that it works there when it is printed.
			if _, err := cli.Answer[client.KeyList](c.ListKeys(cmd.Context(),
				&client.ListKeysParams{Consistency: "local", MinIndex: k.Index})); err != nil {
				env.Note("the key is created, but this node may not know it yet: %v", err)
			}
			return env.Emit(k, func(w io.Writer) {
				cli.Row(w, "id", k.Key.Id)
				cli.Row(w, "secret", k.Secret)
				cli.Row(w, "role", k.Key.Role)
				cli.Row(w, "use", "VIGIE_KEY=… vigie status, or the header Authorization: Bearer …")
				cli.WriteOfficeWarnings(w, k.OfficeWarnings)
				if k.Key.OutlivesMaker {
					cli.Row(w, "note", "it goes on working after the end of the key that made it")
				}
			})
		},
	}
	cmd.Flags().StringVar(&role, "role", "officer", roleHelp)
	cmd.Flags().StringVar(&post, "post", "", "border post of the machine; an edge post gets the key with its staff")
	cmd.Flags().BoolVar(&templates, "templates", false,
		"let an officer's machine, such as a gate with its own encoder, search with face templates that it computes")
	cmd.Flags().StringVar(&service, "service", "", "the service that the machine works for, if not the service that runs the cluster")
	cmd.Flags().IntVar(&days, "days", 365, "days until the key expires, 0 for never")
	cli.RestrictFlag(cmd, "role", cli.Choose(roles...))
	return cmd
}

func keyListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the keys, without their secrets", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.KeyList](env.Client().ListKeys(cmd.Context(), &client.ListKeysParams{}))
			return reply.Emit(env, func(w io.Writer, list *client.KeyList) {
				writeKeyTable(w, list.Items)
				for _, k := range list.Items {
					if k.MakerGone {
						cli.Rowf(w, "MAKER GONE: key %s (%s) still works. Replace it, or run 'vigie key revoke %s'.", k.Id, k.Label, k.Id)
					}
					if k.Unconfirmed {
						cli.Rowf(w, "Key %s (%s) WAITS since a restore: see 'vigie cluster confirm --help'.", k.Id, k.Label)
					}
					if k.ServiceFlagged {
						writeServiceFlag(w, k.Id, k.Authority)
					}
				}
			})
		},
	}
}

// describeKeysLeft returns the sentences to append to the news that the maker of working keys is gone, or "".
func describeKeysLeft(keys *[]client.APIKey) string {
	if keys == nil || len(*keys) == 0 {
		return ""
	}
	names := watchlist.Map(*keys, func(k client.APIKey) string { return fmt.Sprintf("%s (%s, %s)", k.Id, k.Label, k.Role) })
	return " Keys that were made with that access STILL WORK: " + strings.Join(names, ", ") + ". End each with 'vigie key revoke ID'."
}

func keyRevokeCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "revoke ID", Short: "Revoke a key", Args: cli.ExactArgs(1, "the id of a key"),
		RunE: func(cmd *cobra.Command, args []string) error {
			left, err := revokeKey(cmd.Context(), env.Client(), args[0])
			if err != nil {
				return err
			}
			return env.Confirm(nil, "Key %s is revoked.%s%s", args[0], describeKeyCopy(cmd.Context(), env, args[0]), left)
		},
	}
}

// describeKeyCopy names the edge post that still accepts a revoked key. A key that has revoked itself cannot ask.
func describeKeyCopy(ctx context.Context, env *cli.Env, id string) string {
	posts, err := cli.Answer[client.EdgePostList](env.Client().ListEdgePosts(ctx, &client.ListEdgePostsParams{}))
	if err != nil {
		return ""
	}
	for _, p := range posts.Items {
		isAccepted := func(a client.PostAccount) bool { return a.Id == id && !a.Closed }
		if p.State == client.EdgePostStateJoined && slices.ContainsFunc(watchlist.ValueOf(p.Accounts), isAccepted) {
			return fmt.Sprintf(" %s accepts it until its next contact: see 'vigie cluster post list %[1]s'.", p.Name)
		}
	}
	return ""
}

func keyForgetCmd(env *cli.Env) *cobra.Command {
	var revoke bool
	cmd := &cobra.Command{
		Use: "forget", Short: "Remove the API key from the context file", Args: cli.NoArgs,
		Long: `'vigie init' leaves an administrator's key in the context file, where a thief could find it.
Remove the key as soon as a person can sign in. The node's address and any session stay in
the file.

With --revoke the key stops working everywhere, so first give your scripts their own keys.
Without --revoke, copies of the key still work, even a copy that is recovered from this
disk.`,
		Example: "  vigie key forget --revoke --context /etc/vigie/context.json",
		RunE:    func(cmd *cobra.Command, _ []string) error { return runKeyForget(cmd.Context(), env, revoke) },
	}
	cmd.Flags().BoolVar(&revoke, "revoke", false, "revoke the key too")
	return cmd
}

func runKeyForget(ctx context.Context, env *cli.Env, revoke bool) error {
	path := env.ContextPath()
	file, err := cli.ReadContext(path)
	if err != nil {
		return err
	}
	key, ok := account.ParseAPIKeyToken(file.Key)
	if !ok {
		return fmt.Errorf("%s holds no API key; --context names another file", path)
	}
	fate := fmt.Sprintf("Copies of it work until 'vigie key revoke %s'.", key.ID)
	if revoke {
		link, err := env.ResolveLink()
		if err != nil {
			return err
		}
		left, err := revokeKeyVia(ctx, env, link, string(key.ID))
		if err != nil && link.Token != "" { // The session may have ended, and an administrator's key can revoke itself.
			link.Token = ""
			left, err = revokeKeyVia(ctx, env, link, string(key.ID))
		}
		if err != nil {
			return fmt.Errorf("the key stays in the file; if it works no more, leave --revoke out: %w", err)
		}
		fate = "It is revoked." + left
	}
	file.Key = ""
	return env.Confirm(cli.WriteContext(path, file), "Key %s is taken out of %s. %s", key.ID, path, fate)
}

func revokeKeyVia(ctx context.Context, env *cli.Env, link cli.Link, id string) (left string, err error) {
	c, err := env.DialWith(link)
	if err != nil {
		return "", err
	}
	return revokeKey(ctx, c, id)
}

// revokeKey revokes a key and describes the keys that it leaves behind. It asks for those first, because a key may revoke itself.
func revokeKey(ctx context.Context, c *client.Client, id string) (left string, err error) {
	// A failure of the question must not keep the key alive.
	if made, err := cli.Answer[client.KeyList](c.ListKeys(ctx, &client.ListKeysParams{MadeBy: id})); err == nil {
		left = describeKeysLeft(&made.Items)
	}
	return left, cli.Check(c.RevokeKey(ctx, id))
}

// writeKeyTable names each key's maker. A pipe gets his id in that column, as released, and his name after it.
func writeKeyTable(w io.Writer, keys []client.APIKey) {
	head := []any{"ID", "LABEL", "ROLE", "POST", "CREATED", "ENDS", "REVOKED", "MADE BY"}
	if cli.IsPiped(w) {
		head = append(head, "MAKER'S NAME")
	}
	cli.Head(w, head...)
	for _, k := range keys {
		cells := []any{k.Id, k.Label, k.Role, cli.Dash(k.Post), cli.FormatDate(k.CreatedAt), cli.FormatDate(k.ExpiresAt), k.Revoked}
		if cli.IsPiped(w) {
			cells = append(cells, cli.Dash(k.MadeBy), cli.Dash(k.MadeByName))
		} else {
			cells = append(cells, cli.Dash(cmp.Or(k.MadeByName, k.MadeBy)))
		}
		cli.Row(w, cells...)
	}
}
