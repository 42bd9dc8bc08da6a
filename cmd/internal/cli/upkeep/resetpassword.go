package upkeep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"vigie/cluster/store/seal"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/account"
	"vigie/watchlist"
)

const resetPasswordLong = `Use this command when no other administrator can run 'vigie user renew' for you. Run it on
the machine of a running node or edge post: access to its data folder and keys takes the
place of a sign-in. A majority of the voters must run. An edge post needs no link, but
resets only its local accounts: for the staff that its home keeps, run 'vigie user renew'
at home.

It prints a one-time password and ends the account's sessions. The reset goes into the audit
log, and opens an incident that 'vigie status' and the console show. Another administrator
closes the incident. If there is no other administrator, the account's holder closes it.`

// ResetPasswordCmd returns the command 'vigie user reset-password'.
func ResetPasswordCmd(env *cli.Env) *cobra.Command {
	var req account.ResetRequest
	cmd := &cobra.Command{
		Use: "reset-password LOGIN --reason TEXT", Short: "Reset a lost password on a node's own machine, without signing in",
		Long: resetPasswordLong, Args: cli.ExactArgs(1, "a login"),
		Example: "  vigie user reset-password admin --config /etc/vigie/vigie.yaml --reason 'password forgotten'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("server") {
				return cli.Usagef("--server: this command acts on the node of this machine, which --config names")
			}
			req.Reason = strings.TrimSpace(req.Reason)
			if req.Reason == "" || utf8.RuneCountInString(req.Reason) > watchlist.MaxShort || cli.Printable(req.Reason) != req.Reason {
				return cli.Usagef("--reason: give one line of at most %d characters; it is kept in the audit log", watchlist.MaxShort)
			}
			stored, _ := account.ParseLogin(args[0]) // An earlier 'vigie init' took logins that are refused now.
			req.Login = cmp.Or(stored, args[0])
			return runResetPassword(cmd.Context(), env, req)
		},
	}
	env.AddConfigFlag(cmd)
	cmd.Flags().StringVar(&req.Reason, "reason", "", "why, for the audit log and the other administrators (required)")
	cmd.Flags().BoolVar(&req.RemovePasskeys, "remove-passkeys", false, "also remove the account's passkeys, if they are lost")
	return cmd
}

// resetReport is what reset-password prints.
type resetReport struct {
	account.ResetResult
	Password string `json:"one_time_password"`
}

func runResetPassword(ctx context.Context, env *cli.Env, req account.ResetRequest) error {
	c, err := env.LoadConfig()
	if err != nil {
		return err
	}
	key, err := seal.Load(c.Node.NodeKeyFile)
	if err != nil {
		return hint.Wrap(fmt.Errorf("load the node key: %w", err), "On the node's machine, as root: vigie-run user reset-password …")
	}
	var rep resetReport
	if rep.Password, req.PasswordHash, err = drawPassword(ctx); err != nil {
		return err
	}
	rep.ResetResult, err = account.SendReset(ctx, c.Node.DataDir, key, req)
	if errors.Is(err, account.ErrNoNode) {
		return hint.Wrap(err, "Nothing was changed. Start the node with this version (systemctl restart vigie), and run this again.")
	} else if err != nil {
		return err
	}
	return env.Emit(rep, rep.write)
}

func (r resetReport) write(w io.Writer) {
	cli.Row(w, "login", r.Login)
	cli.Row(w, "one-time password", r.Password)
	if r.PasskeysKept > 0 {
		cli.Fieldf(w, "passkeys", "%d kept: if they are lost, run this again with --remove-passkeys", r.PasskeysKept)
	}
	if r.PasskeysRemoved > 0 {
		cli.Fieldf(w, "passkeys", "%d removed: add a new one in the console", r.PasskeysRemoved)
	}
	closer := "another administrator closes it"
	if r.Alone {
		closer = "close it after signing in"
	}
	cli.Fieldf(w, "incident", "%s: %s, see 'vigie incident --help'", r.Incident, closer)
	cli.Row(w, "next", "choose a password in the console, or with: vigie login "+cli.ShellQuote(r.Login))
}

// drawPassword returns a one-time password and its hash.
func drawPassword(ctx context.Context) (password, hash string, err error) {
	if password, err = cli.OneTimePassword(); err != nil {
		return "", "", err
	}
	h, err := account.NewHasher(account.PasswordCost(), 1)
	if err != nil {
		return "", "", err
	}
	if hash, err = h.Hash(ctx, password); err != nil {
		return "", "", fmt.Errorf("hash the password: %w", err)
	}
	return password, hash, nil
}
