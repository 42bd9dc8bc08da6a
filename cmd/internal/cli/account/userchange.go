package account

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// UserPatch is a merge patch of an account, with only the fields that change.
type UserPatch map[string]any

// ChangedUser is what the commands print of a changed account.
type ChangedUser struct {
	*client.UserWritten
	Password string `json:"one_time_password,omitempty"`
	Done     string `json:"done,omitempty"`
}

// ChangeUser sends a patch, with a new one-time password if renews is set.
func ChangeUser(ctx context.Context, c *client.Client, id string, patch UserPatch, renews bool) (done ChangedUser, err error) {
	if renews {
		if done.Password, err = cli.OneTimePassword(); err != nil {
			return done, err
		}
		patch["password"], patch["must_change"] = done.Password, true
	}
	body, err := json.Marshal(patch)
	if err != nil {
		return done, fmt.Errorf("encode the change: %w", err)
	}
	params := &client.UpdateUserParams{IdempotencyKey: cli.IdempotencyKey()}
	const media = "application/merge-patch+json"
	done.UserWritten, err = cli.Answer[client.UserWritten](c.UpdateUserWithBody(ctx, id, params, media, bytes.NewReader(body)))
	if err == nil {
		awaitPosts(ctx, c, &done.User)
	}
	return done, err
}

func (u ChangedUser) writeWarnings(w io.Writer) {
	cli.WriteOfficeWarnings(w, u.OfficeWarnings)
	writePostWarnings(w, u.User)
	cli.Lines(w, strings.TrimSpace(describeKeysLeft(u.KeysLeft)))
}

// ConfirmChange shows which programs a change of an administrator's account will stop, and reports whether to make the change.
func ConfirmChange(ctx context.Context, env *cli.Env, p *cli.Preview, u *client.User, change client.PlannedUserChange) (bool, error) {
	if u.Role != client.Role(watchlist.RoleAdministrator) && !p.DryRun {
		return true, nil
	}
	change.Id = u.Id
	return p.Confirm(ctx, env, client.PlannedChange{ChangeUser: change})
}

func userEditCmd(env *cli.Env) *cobra.Command {
	var post, role, service string
	var preview cli.Preview
	cmd := &cobra.Command{
		Use: "edit LOGIN", Short: "Change the post, role, service or name of an account", Args: cli.ExactArgs(1, "a login"),
		Long: `The change applies at once, even in open sessions. Earlier searches and entries keep their
post and owner. An administrator who gets another role or service loses his API keys, as
with 'vigie user disable'.

A person who leaves an edge post gets a new one-time password, because that post stores the
current password.`,
		Example: "  vigie user edit a.diop --post Rosso\n  vigie user edit d.fall --role supervisor --service Douanes",
	}
	cmd.RunE = runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, _ []string) error {
		patch := UserPatch{}
		for name, field := range map[string]string{"post": "post", "role": "role", "service": "authority", "name": "full_name"} {
			if flag := cmd.Flags().Lookup(name); flag.Changed {
				patch[field] = flag.Value.String()
			}
		}
		if len(patch) == 0 {
			return cli.Usagef("give --post, --service, --name or --role; 'vigie user offices' lists the known names")
		}
		planned := client.PlannedUserChange{Role: client.Role(role), Authority: service}
		if goesOn, err := ConfirmChange(ctx, env, &preview, u, planned); !goesOn {
			return err
		}
		isMoved := cmd.Flags().Changed("post") && !watchlist.SameOffice(post, u.Post)
		getsHomeRole := role != "" && !(&watchlist.User{Role: watchlist.Role(role)}).CanBeStaff()
		leavesEdgePost := u.EdgePost != "" && (isMoved || getsHomeRole)
		done, err := ChangeUser(ctx, c, u.Id, patch, leavesEdgePost)
		if err != nil {
			return err
		}
		return env.Emit(done, func(w io.Writer) {
			cli.Row(w, "login", done.User.Login)
			cli.OptionalField(w, "name", done.User.FullName)
			cli.Row(w, "role", done.User.Role)
			cli.Row(w, "post", cli.Dash(done.User.Post))
			cli.Row(w, "service", cli.Dash(done.User.Authority))
			cli.OptionalField(w, "one-time password", done.Password)
			done.writeWarnings(w)
		})
	})
	cmd.Flags().String("name", "", "full name, for handover pages and court files; '' for none")
	cmd.Flags().StringVar(&post, "post", "", "the border post; '' for none")
	cmd.Flags().StringVar(&role, "role", "", roleHelp)
	cmd.Flags().StringVar(&service, "service", "", "the service; '' for the one that runs the cluster, with its rights")
	cli.ChoiceFlag(cmd, "role", cli.Choose(roles...))
	return preview.AddFlags(cmd)
}

func userDisableCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	return preview.AddFlags(&cobra.Command{
		Use: "disable LOGIN", Short: "Disable an account, and end its sessions and keys", Args: cli.ExactArgs(1, "a login"),
		Long: `An administrator's API keys are revoked for good, also those that were made with them. Only
the keys of gates (the role officer) and of monitoring go on. The command first names the
programs that will stop.

It also lists the edge posts that have not received the change yet, and the posts that have
a local account with this login.`,
		RunE: runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, _ []string) error {
			if goesOn, err := ConfirmChange(ctx, env, &preview, u, client.PlannedUserChange{Disabled: true}); !goesOn {
				return err
			}
			done, err := ChangeUser(ctx, c, u.Id, UserPatch{"disabled": true}, false)
			if err != nil {
				return err
			}
			defer tellOfConfirmations(ctx, env, u)
			if done.User.PostWarnings != nil {
				return done.confirm(env, u.Login+" is disabled here, but NOT EVERYWHERE.")
			}
			return done.confirm(env, u.Login+" can't sign in any more.")
		}),
	})
}

// tellOfConfirmations names the travellers at a post who stand confirmed by an account that has just been disabled.
func tellOfConfirmations(ctx context.Context, env *cli.Env, u *client.User) {
	params := &client.ListAdjudicationsParams{AtPost: true, Limit: 500}
	list, err := cli.Answer[client.AdjudicationList](env.Client().ListAdjudications(ctx, params))
	if err != nil {
		return // The stops are marked all the same.
	}
	isOfAccount := func(v client.VerdictStep) bool {
		return v.Verdict == client.VerdictConfirmed && !v.Late && !v.Void && watchlist.SameAccount(v.By, u.Id)
	}
	for _, a := range list.Items {
		if a.Stop != nil && slices.ContainsFunc(a.Steps, isOfAccount) {
			env.Note("The confirmation by %s still counts for ticket %s at %s. If you doubt it, reopen the record: vigie hit decide %s "+
				"--verdict possible", u.Login, a.Stop.Ticket, cli.Dash(cli.Printable(a.Post)), a.Id)
		}
	}
}

func userEnableCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "enable LOGIN", Short: "Let a disabled account sign in again, with the same password", Args: cli.ExactArgs(1, "a login"),
		Long: `It also lets in one account that waits since a restore. API keys that ended with the account
stay revoked.`,
		RunE: runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, _ []string) error {
			done, err := ChangeUser(ctx, c, u.Id, UserPatch{"disabled": false}, false)
			if err != nil {
				return err
			}
			return done.confirm(env, u.Login+" is enabled.")
		}),
	}
}

// confirm prints a sentence and the warnings.
func (u ChangedUser) confirm(env *cli.Env, sentence string) error {
	u.Done = sentence
	return env.Emit(u, func(w io.Writer) {
		cli.Rowf(w, "%s", sentence)
		u.writeWarnings(w)
	})
}

func userRenewCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "renew LOGIN", Short: "Give an account a new one-time password, and end its sessions", Args: cli.ExactArgs(1, "a login"),
		Long: `Use this command when a password was forgotten, or when a device was lost while somebody was
signed in on it. On every node that gets the change, the sessions end and the old password
stops working. Remove the device's passkey with 'vigie user passkey remove'. A disabled
account stays disabled. If no administrator can sign in, use 'vigie user reset-password'.

If you renew a local account at an edge post, the account cannot decide referrals until the
home appoints it again.`,
		RunE: runForUser(env, func(ctx context.Context, c *client.Client, u *client.User, _ []string) error {
			done, err := ChangeUser(ctx, c, u.Id, UserPatch{}, true)
			if err != nil {
				return err
			}
			return env.Emit(done, func(w io.Writer) {
				cli.Row(w, "login", done.User.Login)
				cli.Row(w, "one-time password", done.Password)
				if done.User.Disabled || done.User.Unconfirmed {
					cli.Rowf(w, "The account STAYS CLOSED until 'vigie user enable %s'.", u.Login)
				}
				done.writeWarnings(w)
			})
		}),
	}
}
