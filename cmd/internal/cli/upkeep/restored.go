package upkeep

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/account"
)

const confirmRestoreLong = `A backup does not know who was shut out after it. So its accounts and API keys wait until you
confirm them, with --access. The command shows who they are, and asks on a terminal. Name
with --except those who must stay out: they are disabled or revoked. Whoever was shut out
according to an edge post goes on waiting.

Confirm each edge post separately, with --post. Until then, the post keeps its list and gets
changes and withdrawals, but no new entries. The decisions that it has returned then count
everywhere, so read them first: 'vigie country returned'.

Restored clearances let nobody pass until you confirm them, with --clearances. That leaves
out each one which a post says was revoked.

Without any of these flags, the command does what --access does, and ends the recovery:
leads no longer say that their alert may have ended.`

// restoreConfirmation is one run of 'vigie cluster confirm'.
type restoreConfirmation struct {
	env     *cli.Env
	in      client.RestoreConfirmation
	except  []string
	preview cli.Preview
}

// waitingAccess lists who waits since a restore.
type waitingAccess struct {
	Accounts []client.User   `json:"accounts"`
	Keys     []client.APIKey `json:"keys"`
}

func confirmRestoreCmd(env *cli.Env) *cobra.Command {
	r := &restoreConfirmation{env: env}
	cmd := &cobra.Command{
		Use: "confirm --reason TEXT", Short: "Confirm the accounts and keys, a post, or the clearances, after a restore", Args: cli.NoArgs,
		Long: confirmRestoreLong,
		Example: "  vigie cluster confirm --access --except n.ba --reason 'compared with the staff list'\n" +
			"  vigie cluster confirm --post kidira --reason 'called its chief'\n" +
			"  vigie cluster confirm --clearances --reason 'asked the second line'\n" +
			"  vigie cluster confirm --reason 'all checked'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("post") && r.in.Post == "" {
				return cli.Usagef("--post is empty: give a name from 'vigie cluster post list'")
			}
			return r.run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.BoolVar(&r.in.Access, "access", false, "confirm the accounts and API keys that wait, and nothing else")
	f.StringArrayVar(&r.except, "except", nil, "the login or key id of one who waits and must stay out; may be repeated")
	f.StringVar(&r.in.Post, "post", "", "the edge post to confirm; check first that it is still under your control")
	f.BoolVar(&r.in.Clearances, "clearances", false, "confirm the restored clearances that no post disputes")
	f.BoolVar(&r.preview.DryRun, "dry-run", false, "show who would be let in, and write nothing")
	f.BoolVar(&r.preview.Yes, "yes", false, "ask nothing on a terminal")
	cli.AddReasonFlag(cmd, &r.in.Reason, "say how you checked: --reason TEXT")
	return cmd
}

func (r *restoreConfirmation) run(ctx context.Context) error {
	switch {
	case r.in.Post == "" && !r.in.Clearances:
		return r.confirmAccess(ctx)
	case len(r.except) > 0 || r.preview.DryRun:
		return cli.Usagef("--except and --dry-run are for accounts and keys: leave out --post and --clearances")
	case r.in.Post != "":
		return r.env.Confirm(r.send(ctx), "%s gets the whole list again.", r.in.Post)
	}
	return r.env.Confirm(r.send(ctx), "The clearances that no post disputes count again. 'vigie country returned' lists the others.")
}

func (r *restoreConfirmation) send(ctx context.Context) error {
	return cli.Check(r.env.Client().ConfirmRestore(ctx, &client.ConfirmRestoreParams{IdempotencyKey: cli.IdempotencyKey()}, r.in))
}

// confirmAccess shows who waits, shuts out the exceptions, and then lets the others in.
func (r *restoreConfirmation) confirmAccess(ctx context.Context) error {
	waiting, err := readWaiting(ctx, r.env.Client())
	if err != nil {
		return err
	}
	shutOut, err := waiting.pick(r.except)
	if err != nil {
		return err
	}
	if r.preview.DryRun {
		return r.env.Emit(waiting, func(w io.Writer) {
			for _, line := range waiting.describe(r.except) {
				cli.Row(w, line)
			}
			cli.Row(w, "Dry run: nothing was written.")
		})
	}
	lines := waiting.describe(r.except)
	for _, line := range lines {
		r.env.Note("%s", cli.Printable(line))
	}
	for _, u := range shutOut.Accounts { // This names the programs that stop with an administrator.
		if _, err := account.ConfirmChange(ctx, r.env, &cli.Preview{Yes: true}, &u, client.PlannedUserChange{Disabled: true}); err != nil {
			return err
		}
	}
	if len(lines) > 0 && !r.preview.Yes && r.env.IsAttended() {
		if err := r.env.AskToGoOn(); err != nil {
			return err
		}
	}
	if err := shutOut.endAll(ctx, r.env.Client()); err != nil {
		return fmt.Errorf("nobody was let in: %w", err)
	}
	if err := r.send(ctx); err != nil {
		return err
	}
	if r.in.Access {
		return r.env.Confirm(nil, "The accounts and keys are confirmed. 'vigie status' names any that still wait, and what is left.")
	}
	return r.env.Confirm(nil, "The accounts, keys and partners are confirmed. 'vigie status' names any posts that still wait.")
}

func readWaiting(ctx context.Context, c *client.Client) (waitingAccess, error) {
	users, err := cli.Answer[client.UserList](c.ListUsers(ctx, &client.ListUsersParams{}))
	if err != nil {
		return waitingAccess{}, err
	}
	keys, err := cli.Answer[client.KeyList](c.ListKeys(ctx, &client.ListKeysParams{}))
	if err != nil {
		return waitingAccess{}, err
	}
	return waitingAccess{
		Accounts: slices.DeleteFunc(users.Items, func(u client.User) bool { return !u.Unconfirmed }),
		Keys:     slices.DeleteFunc(keys.Items, func(k client.APIKey) bool { return !k.Unconfirmed }),
	}, nil
}

// pick returns those with the given logins and key ids. A mistyped name is an error, because its holder would be let in.
func (a waitingAccess) pick(names []string) (picked waitingAccess, _ error) {
	for _, name := range names {
		account := slices.IndexFunc(a.Accounts, func(u client.User) bool { return u.Login == name })
		key := slices.IndexFunc(a.Keys, func(k client.APIKey) bool { return k.Id == name })
		switch {
		case account >= 0:
			picked.Accounts = append(picked.Accounts, a.Accounts[account])
		case key >= 0:
			picked.Keys = append(picked.Keys, a.Keys[key])
		default:
			return picked, cli.Usagef("--except: no account or key %q waits; --dry-run without it lists them", name)
		}
	}
	return picked, nil
}

// describe returns a line for each account and key.
func (a waitingAccess) describe(except []string) (lines []string) {
	findFate := func(name string) string {
		if slices.Contains(except, name) {
			return "STAYS OUT"
		}
		return "waits"
	}
	for _, u := range a.Accounts {
		lines = append(lines, fmt.Sprintf("%s: account %s (%s, %s), name %s, last sign-in %s",
			findFate(u.Login), u.Login, u.Role, cmp.Or(u.Post, "no post"), cli.Dash(u.FullName), cli.FormatDate(u.LastSignInAt)))
	}
	for _, k := range a.Keys {
		lines = append(lines, fmt.Sprintf("%s: key %s (%s, %s), made by %s", findFate(k.Id), k.Id, k.Label, k.Role, cli.Dash(k.MadeByName)))
	}
	return lines
}

// endAll disables the accounts and revokes the keys.
func (a waitingAccess) endAll(ctx context.Context, c *client.Client) error {
	for _, u := range a.Accounts {
		if _, err := account.ChangeUser(ctx, c, u.Id, account.UserPatch{"disabled": true}, false); err != nil {
			return fmt.Errorf("disable %s: %w", u.Login, err)
		}
	}
	for _, k := range a.Keys {
		if err := cli.Check(c.RevokeKey(ctx, k.Id)); err != nil {
			return fmt.Errorf("revoke the key %s: %w", k.Id, err)
		}
	}
	return nil
}

// writeRecoveryTasks writes what a restore has left to do, here or at this edge post's home.
func writeRecoveryTasks(w io.Writer, st *client.ClusterStatus) {
	if h := st.Home; h.Unconfirmed && !h.Removed {
		cli.Rowf(w, "THIS POST GETS NO NEW ENTRIES since its home was restored, only changes and withdrawals. "+
			"At the home cluster: 'vigie cluster confirm --post %s --reason TEXT'.", h.Post)
	}
	if len(st.RecoveryTasks) > 0 {
		cli.Row(w, "RECOVERY. Still to do:")
	}
	for i, task := range st.RecoveryTasks {
		cli.Rowf(w, "  %d. %s", i+1, task.Detail)
	}
}
