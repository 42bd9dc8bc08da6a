package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

// roles are the values of --role, as the API contract lists them.
var roles = []string{"officer", "supervisor", "administrator", "partner", "auditor"}

func (p *program) userCmd() *cobra.Command {
	cmd := group("user", "Add, list, renew and disable the accounts of people", "",
		p.userAddCmd(), p.userListCmd(), p.userDisableCmd(), p.userRenewCmd(), p.userLiftStopCmd(), p.passkeyCmd())
	p.linkTo(cmd)
	return cmd
}

func (p *program) userAddCmd() *cobra.Command {
	var role, post, service string
	cmd := &cobra.Command{
		Use: "add LOGIN", Short: "Create an account with a one-time password",
		Long: `The password is drawn here and shown once. It must be changed at the first sign-in.

With --service the person works for another service of the country than the one that runs
the cluster: what an administrator of it writes belongs to that service, and
'vigie partner policy' says what it sees of the others' entries.`,
		Example: "  vigie user add a.diop --role officer --post rosso\n  vigie user add d.fall --role supervisor --service Douanes",
		Args:    exactArgs(1, "a login"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := oneOf("--role", role, roles); err != nil {
				return err
			}
			c := p.client()
			password, err := oneTimePassword()
			if err != nil {
				return err
			}
			u, err := answer[client.UserWritten](c.CreateUser(cmd.Context(), &client.CreateUserParams{IdempotencyKey: freshKey()}, client.UserCreate{
				Login: args[0], Password: password, Role: client.Role(role), Post: post, Authority: service, MustChange: true,
			}))
			if err != nil {
				return err
			}
			return p.emit(struct {
				*client.UserWritten
				Password string `json:"one_time_password"`
			}{u, password}, func(w io.Writer) {
				row(w, "login", u.User.Login)
				row(w, "role", u.User.Role)
				if u.User.Authority != "" {
					row(w, "service", u.User.Authority)
				}
				row(w, "one-time password", password)
			})
		},
	}
	cmd.Flags().StringVar(&role, "role", "officer", "officer, supervisor, administrator, partner or auditor")
	complete(cmd, "role", roles)
	cmd.Flags().StringVar(&post, "post", "", "border post of the officer")
	cmd.Flags().StringVar(&service, "service", "", "another service of the country that the person works for")
	return cmd
}

func (p *program) userListCmd() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the accounts", Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := answer[client.UserList](p.client().ListUsers(cmd.Context(), &client.ListUsersParams{}))
			if err != nil {
				return err
			}
			return p.emit(list, func(w io.Writer) {
				row(w, "LOGIN", "ROLE", "SERVICE", "POST", "DISABLED", "CREATED", "ID")
				for _, u := range list.Items {
					row(w, u.Login, u.Role, dash(u.Authority), dash(u.Post), u.Disabled, showDate(u.CreatedAt), u.Id)
				}
				for _, u := range list.Items {
					if u.Stopped {
						rowf(w, "STOPPED at this node: %s has browsed too much. See 'vigie user lift-stop --help'.", u.Login)
					}
				}
			})
		},
	}
}

func (p *program) userDisableCmd() *cobra.Command {
	return &cobra.Command{
		Use: "disable LOGIN", Short: "Disable an account and end its sessions", Args: exactArgs(1, "a login"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, u, err := p.userOf(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			if _, err := answer[client.UserWritten](c.UpdateUserWithApplicationMergePatchPlusJSONBody(cmd.Context(), u.Id,
				&client.UpdateUserParams{IdempotencyKey: freshKey()}, client.UserPatch{Disabled: true})); err != nil {
				return err
			}
			return p.say("%s can't sign in any more.", args[0])
		},
	}
}

func (p *program) userLiftStopCmd() *cobra.Command {
	var in client.ReasonInput
	cmd := &cobra.Command{
		Use: "lift-stop LOGIN --reason TEXT", Short: "Let an account go on that was stopped for browsing too much",
		Args: exactArgs(1, "a login"),
		Long: `A node stops the browsing of a person who has gone far beyond a limit of 'watch' within a day
(429 budget_spent). Ask them why first: 'vigie audit list' on that node shows what they did.

After this no node counts what the account did until now; its limits stay as they are. Nobody
lifts their own stop. The incident stays open: see 'vigie incident list'.`,
		Example: "  vigie user lift-stop a.diop --reason 'reviewed the list at my request'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if in.Reason == "" {
				return usagef("give --reason: it is kept in the audit log")
			}
			c, u, err := p.userOf(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			params := &client.LiftStopParams{IdempotencyKey: freshKey()}
			if _, err := answer[client.Written](c.LiftStop(cmd.Context(), u.Id, params, in)); err != nil {
				return err
			}
			return p.say("%s can go on: what the account did until now counts towards no limit.", args[0])
		},
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why the account may go on (required)")
	return cmd
}

// renewal is the change of an account that was in other hands: client.UserPatch can't say
// that somebody is not disabled.
type renewal struct {
	Password   string `json:"password"`
	MustChange bool   `json:"must_change"`
	Disabled   bool   `json:"disabled"`
}

func (p *program) userRenewCmd() *cobra.Command {
	return &cobra.Command{
		Use: "renew LOGIN", Short: "Give an account a new one-time password, and end its sessions", Args: exactArgs(1, "a login"),
		Long: `For a password that was forgotten, and for a tablet or computer that was lost while somebody
was signed in there: on every node that the change reaches, that session is over and the old
password opens nothing. A passkey of the device is removed with 'vigie user passkey remove'.
A disabled account is opened again.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, u, err := p.userOf(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			password, err := oneTimePassword()
			if err != nil {
				return err
			}
			body, err := json.Marshal(renewal{Password: password, MustChange: true})
			if err != nil {
				return fmt.Errorf("encode the change: %w", err)
			}
			done, err := answer[client.UserWritten](c.UpdateUserWithBody(cmd.Context(), u.Id, &client.UpdateUserParams{IdempotencyKey: freshKey()}, "application/merge-patch+json", bytes.NewReader(body)))
			if err != nil {
				return err
			}
			return p.emit(struct {
				*client.UserWritten
				Password string `json:"one_time_password"`
			}{done, password}, func(w io.Writer) {
				row(w, "login", done.User.Login)
				row(w, "one-time password", password)
			})
		},
	}
}

// userOf finds an account by its login.
func (p *program) userOf(ctx context.Context, login string) (*client.Client, *client.User, error) {
	c := p.client()
	list, err := answer[client.UserList](c.ListUsers(ctx, &client.ListUsersParams{}))
	if err != nil {
		return nil, nil, err
	}
	for i := range list.Items {
		if list.Items[i].Login == login {
			return c, &list.Items[i], nil
		}
	}
	return nil, nil, withHint(fmt.Errorf("there is no account %q", login), "'vigie user list' shows them.")
}

func (p *program) passkeyCmd() *cobra.Command {
	return group("passkey", "Show and remove the passkeys of an account",
		"People add passkeys to their own account, in the console's menu.", p.passkeyListCmd(), p.passkeyRemoveCmd())
}

func (p *program) passkeyListCmd() *cobra.Command {
	return &cobra.Command{
		Use: "list LOGIN", Short: "List the passkeys of an account", Args: exactArgs(1, "a login"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, u, err := p.userOf(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			list, err := answer[client.PasskeyList](c.ListUserPasskeys(cmd.Context(), u.Id))
			if err != nil {
				return err
			}
			return p.emit(list, func(w io.Writer) {
				row(w, "ID", "NAME", "SYNCED", "CREATED", "LAST USED")
				for _, k := range list.Items {
					row(w, k.Id, k.Name, k.Synced, showDate(k.CreatedAt), showDate(k.UsedAt))
				}
			})
		},
	}
}

func (p *program) passkeyRemoveCmd() *cobra.Command {
	return &cobra.Command{
		Use: "remove LOGIN ID", Short: "Remove a lost passkey, and end all sessions of its account",
		Example: "  vigie user passkey remove a.diop 3f2a9c0011223344",
		Args:    exactArgs(2, "a login and the id of a passkey"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, u, err := p.userOf(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			if err := check(c.RemoveUserPasskey(cmd.Context(), u.Id, args[1])); err != nil {
				return err
			}
			return p.say("The passkey opens nothing any more, and %s has to sign in again.", args[0])
		},
	}
}
