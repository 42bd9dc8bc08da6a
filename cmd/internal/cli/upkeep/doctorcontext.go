package upkeep

import (
	"context"
	"errors"
	"net/http"
	"os"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/node/config"
)

// checkContextFiles looks for an administrator's key in the places where init, join and restore leave one.
func (d *doctor) checkContextFiles(ctx context.Context, c *config.Config) {
	var seen []os.FileInfo
	for _, path := range []string{d.env.ContextPath(), d.env.DefaultContextPath(), cli.ContextBeside(c.Path())} {
		st, err := os.Stat(path)
		if err == nil && !slices.ContainsFunc(seen, func(other os.FileInfo) bool { return os.SameFile(st, other) }) {
			seen = append(seen, st)
			d.checkContextFile(ctx, path)
		}
	}
}

func (d *doctor) checkContextFile(ctx context.Context, path string) {
	const check = "context"
	link, err := cli.ReadContext(path)
	if err != nil {
		d.warn(check, "give it mode 600, and run 'vigie doctor' as its owner", "%s may hold an administrator's key: %v", path, err)
		return
	}
	if link.Key == "" {
		d.ok(check, "%s holds no API key", path)
		return
	}
	forget := "vigie key forget --revoke --context " + cli.ShellQuote(path)
	users, err := listUsersByKey(ctx, link)
	canSignIn := func(u client.User) bool {
		return u.Role == "administrator" && u.Authority == "" && !u.Disabled && !u.MustChange
	}
	switch {
	case isRefusedCredential(err):
		d.ok(check, "%s holds no working key of an administrator", path)
	case err != nil:
		d.warn(check, "run 'vigie doctor' again when the node answers", "%s holds an API key, which could not be tried: %v", path, err)
	case slices.ContainsFunc(users.Items, canSignIn):
		d.warn(check, "give scripts that use it their own key, then run: "+forget,
			"%s holds a working administrator's key, which a thief could use, although a person can sign in", path)
	default:
		d.ok(check, "%s holds an administrator's key until a person has chosen a password with 'vigie login'", path)
	}
}

// listUsersByKey asks for the accounts with the link's API key. Only an administrator's key gets them.
func listUsersByKey(ctx context.Context, link cli.Link) (*client.UserList, error) {
	link.Token = ""
	c, err := cli.NewClient(link, 10*time.Second, 0)
	if err != nil {
		return nil, err
	}
	return cli.Answer[client.UserList](c.ListUsers(ctx, &client.ListUsersParams{Consistency: "local"}))
}

func isRefusedCredential(err error) bool {
	p, ok := errors.AsType[*cli.ProblemError](err)
	return ok && (p.Status == http.StatusUnauthorized || p.Status == http.StatusForbidden)
}
