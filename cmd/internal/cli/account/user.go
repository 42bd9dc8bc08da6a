package account

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/account"
)

// roles are the values of --role, as the API contract lists them.
var roles = []string{"officer", "supervisor", "administrator", "partner", "auditor", "keeper"}

const roleHelp = "officer, supervisor, administrator, keeper (of a list) or auditor"

// UserCmd returns the command 'vigie user'. Its subcommand resetPassword belongs with those that open a node's files.
func UserCmd(env *cli.Env, resetPassword *cobra.Command) *cobra.Command {
	return env.NodeGroup("user", "Add, list, move, renew and disable the accounts of people", "",
		userAddCmd(env), userListCmd(env), userEditCmd(env), userOfficesCmd(env), userDisableCmd(env), userRenewCmd(env),
		userEnableCmd(env), userLiftStopCmd(env), userImportCmd(env), passkeyCmd(env), resetPassword)
}

func userAddCmd(env *cli.Env) *cobra.Command {
	var role, post, service, name string
	cmd := &cobra.Command{
		Use: "add LOGIN", Short: "Create an account with a one-time password",
		Long: `The password is generated and shown once. It must be changed at the first sign-in. An
officer or supervisor whose --post is an edge post signs in there, even without a link.

Use --service if the person does not work for the service that runs the cluster. Entries
belong to the service of the administrator who writes them. 'vigie partner policy' sets what
each service sees of the other services' entries.`,
		Example: "  vigie user add a.diop --role officer --post rosso\n  vigie user add d.fall --role supervisor --service Douanes",
		Args:    cli.ExactArgs(1, "a login"),
		RunE: func(cmd *cobra.Command, args []string) error {
			password, err := cli.OneTimePassword()
			if err != nil {
				return err
			}
			u, err := cli.Answer[client.UserWritten](env.Client().CreateUser(cmd.Context(),
				&client.CreateUserParams{IdempotencyKey: cli.IdempotencyKey()}, client.UserCreate{
					Login: args[0], Password: password, Role: client.Role(role), Post: post, Authority: service, MustChange: new(true),
					FullName: name,
				}))
			if err != nil {
				return err
			}
			return env.Emit(struct {
				*client.UserWritten
				Password string `json:"one_time_password"`
			}{u, password}, func(w io.Writer) {
				cli.Row(w, "login", u.User.Login)
				cli.OptionalField(w, "name", u.User.FullName)
				cli.Row(w, "role", u.User.Role)
				cli.OptionalField(w, "service", u.User.Authority)
				cli.Row(w, "one-time password", password)
				cli.WriteOfficeWarnings(w, u.OfficeWarnings)
				writePostWarnings(w, u.User)
			})
		},
	}
	cmd.Flags().StringVar(&role, "role", "officer", roleHelp)
	cmd.Flags().StringVar(&name, "name", "", "full name, for handover pages and court files")
	cmd.Flags().StringVar(&post, "post", "", "border post of the officer")
	cmd.Flags().StringVar(&service, "service", "", "the service that the person works for, if not the service that runs the cluster")
	cli.RestrictFlag(cmd, "role", cli.Choose(roles...))
	return cmd
}

func userListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the accounts", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.UserList](env.Client().ListUsers(cmd.Context(), &client.ListUsersParams{}))
			return reply.Emit(env, func(w io.Writer, list *client.UserList) {
				cli.Head(w, "LOGIN", "ROLE", "SERVICE", "POST", "DISABLED", "CREATED", "ID", "NAME", "LAST SIGN-IN")
				for _, u := range list.Items {
					cli.Row(w, u.Login, u.Role, cli.Dash(u.Authority), cli.Dash(u.Post), u.Disabled, cli.FormatDate(u.CreatedAt), u.Id,
						cli.Dash(u.FullName), cli.FormatDate(u.LastSignInAt))
				}
				writePostWarnings(w, list.Items...)
				for _, u := range list.Items {
					if u.ServiceFlagged {
						writeServiceFlag(w, u.Login, u.Authority)
					}
					if u.Unconfirmed {
						cli.Rowf(w, "%s WAITS since a restore: see 'vigie cluster confirm --help'.", u.Login)
					}
					if u.Stopped {
						marker := cli.ChooseLabel(w, "BROWSING BAN", "STOPPED")
						cli.Rowf(w, "%s at this node: %s has browsed too much. See 'vigie user lift-stop --help'.", marker, u.Login)
					}
				}
			})
		},
	}
}

func userLiftStopCmd(env *cli.Env) *cobra.Command {
	var in client.ReasonInput
	cmd := &cobra.Command{
		Use: "lift-stop LOGIN --reason TEXT", Short: "Lift the browsing ban of an account that has read too much",
		Args: cli.ExactArgs(1, "a login"),
		Long: `A node bans a person from browsing the list when the person goes far beyond a daily limit of
the 'watch' settings (429 budget_spent). First ask the person why. 'vigie audit list' on
each node shows what the account did there.

After this command, all nodes count the account's activity from zero. Its limits do not
change. You cannot lift your own ban. The incident stays open: see 'vigie incident list'.`,
		Example: "  vigie user lift-stop a.diop --reason 'reviewed the list at my request'",
		RunE: runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, args []string) error {
			params := &client.LiftStopParams{IdempotencyKey: cli.IdempotencyKey()}
			err := cli.Check(c.LiftStop(ctx, u.Id, params, in))
			return env.Confirm(err, "%s can go on: what the account did until now counts towards no limit.", args[0])
		}),
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why the ban is lifted (required)")
	cli.RequireFlags(cmd, "give --reason: it is kept in the audit log", "reason")
	return cmd
}

// runForUser makes the work of a command whose first argument is a login: it finds the account, and passes it to run.
func runForUser(env *cli.Env, run func(context.Context, *client.Client, *client.User, []string) error) cli.RunFunc {
	return func(cmd *cobra.Command, args []string) error {
		c, login := env.Client(), args[0]
		list, err := cli.Answer[client.UserList](c.ListUsers(cmd.Context(), &client.ListUsersParams{}))
		if err != nil {
			return err
		}
		stored, _ := account.ParseLogin(login) // An earlier 'vigie init' took logins that are refused now.
		named := slices.DeleteFunc(list.Items, func(u client.User) bool { return u.Login != cmp.Or(stored, login) && u.Id != login })
		if len(named) == 1 {
			return run(cmd.Context(), c, &named[0], args)
		}
		if len(named) > 1 {
			return cli.Usagef("this post has a local account %s and one from its home: give the id from 'vigie user list'", login)
		}
		missing := fmt.Errorf("there is no account %q", login)
		return hint.Wrap(missing, "'vigie user list' shows them.%s", nameLocalAccounts(cmd.Context(), c, login))
	}
}

func passkeyCmd(env *cli.Env) *cobra.Command {
	return cli.Group("passkey", "Show and remove the passkeys of an account",
		"People add passkeys to their own account, in the console's menu.", passkeyListCmd(env), passkeyRemoveCmd(env))
}

func passkeyListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list LOGIN", Short: "List the passkeys of an account", Args: cli.ExactArgs(1, "a login"),
		RunE: runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, _ []string) error {
			reply := cli.Receive[client.PasskeyList](c.ListUserPasskeys(ctx, u.Id))
			return reply.Emit(env, func(w io.Writer, list *client.PasskeyList) {
				cli.Head(w, "ID", "NAME", "SYNCED", "CREATED", "LAST USED")
				for _, k := range list.Items {
					cli.Row(w, k.Id, k.Name, k.Synced, cli.FormatDate(k.CreatedAt), cli.FormatDate(k.UsedAt))
				}
			})
		}),
	}
}

func passkeyRemoveCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "remove LOGIN ID", Short: "Remove a lost passkey, and end all sessions of its account",
		Example: "  vigie user passkey remove a.diop 3f2a9c0011223344",
		Args:    cli.ExactArgs(2, "a login and the id of a passkey"),
		RunE: runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, args []string) error {
			err := cli.Check(c.RemoveUserPasskey(ctx, u.Id, args[1]))
			return env.Confirm(err, "The passkey opens nothing any more, and %s has to sign in again.", args[0])
		}),
	}
}
