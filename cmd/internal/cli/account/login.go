package account

import (
	"bufio"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// LoginCmd returns the command 'vigie login'.
func LoginCmd(env *cli.Env) *cobra.Command {
	logout, change, fingerprint := false, false, ""
	cmd := &cobra.Command{
		Use: "login [LOGIN]", Short: "Sign in and remember the session in the context file",
		Long: `Asks for the password (or reads it as one line from standard input) and keeps the session's
token in the context file, mode 0600. If you have a one-time password, you are asked to
change it. 'vigie logout' ends the session. If the file has an API key, commands then use
that key again.

The first time, say with --fingerprint or --ca by which authority the cluster is known.`,
		Example: `  vigie login admin --server 10.0.0.1:8443 --fingerprint 3f9a-07c2-…
  vigie login a.diop --server https://10.0.0.1:8443 --ca ca.pem`,
		Args: cli.Args(cobra.MaximumNArgs(1), "at most one login"),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := env.ResolveLink()
			if err != nil {
				return err
			}
			if logout {
				return runLogout(cmd.Context(), env, f)
			}
			if len(args) == 0 {
				return cli.Usagef("vigie login needs a login")
			}
			if fingerprint != "" {
				if f.CA, err = fetchAuthority(cmd.Context(), f.Server, fingerprint); err != nil {
					return err
				}
			}
			return runLogin(cmd.Context(), env, f, args[0], change)
		},
	}
	cmd.Flags().BoolVar(&logout, "out", false, "end the session, as 'vigie logout' does")
	cmd.Flags().StringVar(&fingerprint, "fingerprint", "", "the CA fingerprint that 'vigie init' printed, in place of --ca")
	cmd.Flags().BoolVar(&change, "new-password", false, "also change the password, which ends your other sessions")
	return env.WithLinkFlags(cmd)
}

// LogoutCmd returns the command 'vigie logout'.
func LogoutCmd(env *cli.Env) *cobra.Command {
	return env.WithLinkFlags(&cobra.Command{
		Use: "logout", Short: "End the session, on the node and in the context file", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			f, err := env.ResolveLink()
			if err != nil {
				return err
			}
			return runLogout(cmd.Context(), env, f)
		},
	})
}

func runLogin(ctx context.Context, env *cli.Env, f cli.Link, login string, change bool) error {
	lines := bufio.NewReader(env.In)
	password, err := env.ReadSecret(lines, "Password: ")
	if err != nil {
		return err
	}
	f.Token, f.Key = "", ""
	s, err := createSession(ctx, env, f, login, password)
	if err != nil {
		return err
	}
	f.Token = s.Token
	if prompt := "New password, 12 characters or more: "; change || s.User.MustChange {
		if s.User.MustChange {
			prompt = "This password works once. " + prompt
		}
		fresh, err := env.ReadSecret(lines, prompt)
		if err != nil {
			return err
		}
		c, err := env.DialWith(f)
		if err != nil {
			return err
		}
		if err := cli.Check(c.ChangeMyPassword(ctx, client.PasswordChange{Old: password, New: fresh})); err != nil {
			return err
		}
		f.Token = ""
		if s, err = createSession(ctx, env, f, login, fresh); err != nil {
			return err
		}
		f.Token = s.Token
	}
	err = env.SaveSession(f)
	end := cli.FormatTime(s.ExpiresAt)
	if s.IdleS > 0 {
		end += fmt.Sprintf(", or %.3g min without a command", float64(s.IdleS)/60)
	}
	return env.Confirm(err, "Signed in as %s (%s) until %s.", s.User.Login, s.User.Role, end)
}

func createSession(ctx context.Context, env *cli.Env, f cli.Link, login, password string) (*client.Session, error) {
	c, err := env.DialWith(f)
	if err != nil {
		return nil, err
	}
	return cli.Answer[client.Session](c.CreateSession(ctx, client.SessionCreate{Login: login, Password: password}))
}

func runLogout(ctx context.Context, env *cli.Env, f cli.Link) error {
	if f.Token == "" {
		return errors.New("there is no session in the context file")
	}
	c, err := env.DialWith(f)
	if err != nil {
		return err
	}
	if err := cli.Check(c.EndSession(ctx)); err != nil && cli.ProblemCode(err) != "unauthenticated" {
		return err
	}
	kept, err := cli.ReadContext(env.ContextPath())
	if err == nil && kept.Token == f.Token {
		kept.Token = ""
		err = cli.WriteContext(env.ContextPath(), kept)
	}
	if kept.Key == "" {
		return env.Confirm(err, "Signed out.")
	}
	return env.Confirm(err, "Signed out. Commands now use the API key in %s: 'vigie key forget --revoke' ends that.", env.ContextPath())
}
