package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// The story has its own officer, a colleague of the visitor's at the same post.
const (
	storyOfficer = "colleague"
	storyPost    = "Pont"
)

// roles are the roles that people have. Each has an account whose login is the role's name.
var roles = []string{"officer", "supervisor", "administrator", "auditor"}

// fullNames holds what the handover page calls each login.
var fullNames = map[string]string{
	"officer": "Agent SPÉCIMEN", storyOfficer: "Collègue SPÉCIMEN", "supervisor": "Superviseur SPÉCIMEN",
	"administrator": "Administrateur SPÉCIMEN", "auditor": "Auditeur SPÉCIMEN",
}

// openAccounts makes the accounts and the API key, and signs the story's officer and the supervisor in.
func (d *demo) openAccounts(ctx context.Context) (err error) {
	if d.password, err = cli.OneTimePassword(); err != nil {
		return err
	}
	for _, role := range roles {
		if err := d.home.addAccount(ctx, role, role, storyPost, d.password); err != nil {
			return err
		}
	}
	if err := d.home.addAccount(ctx, storyOfficer, "officer", storyPost, d.password); err != nil {
		return err
	}
	if err := d.neighbour.addAccount(ctx, "administrator", "administrator", "DEMO Mali", d.password); err != nil {
		return err
	}
	if d.officer, err = d.home.signIn(ctx, storyOfficer, d.password); err != nil {
		return err
	}
	if d.supervisor, err = d.home.signIn(ctx, "supervisor", d.password); err != nil {
		return err
	}
	// The nodes would warn of a key that ends within the period of notice.
	end := time.Now().Add(2 * watchlist.ExpiryNotice).UTC().Truncate(time.Second)
	in := client.KeyCreate{Label: "demo officer", Role: client.RoleOfficer, Post: storyPost, ExpiresAt: end}
	params := &client.CreateKeyParams{IdempotencyKey: cli.IdempotencyKey()}
	key, err := cli.Answer[client.KeyCreated](d.home.admin[0].CreateKey(ctx, params, in))
	if err != nil {
		return fmt.Errorf("create the officer's key: %w", err)
	}
	d.officerKey = key.Secret
	return d.home.awaitAgreement(ctx, key.Index)
}

// addAccount makes an account that can sign in without choosing a password first.
func (c *country) addAccount(ctx context.Context, login, role, post, password string) error {
	// must_change is true unless it is sent, and the typed request leaves false out.
	body, err := json.Marshal(map[string]any{
		"login": login, "password": password, "role": role, "post": post, "must_change": false, "full_name": fullNames[login],
	})
	if err != nil {
		return err
	}
	params := &client.CreateUserParams{IdempotencyKey: cli.IdempotencyKey()}
	if err := cli.Check(c.admin[0].CreateUserWithBody(ctx, params, "application/json", bytes.NewReader(body))); err != nil {
		return fmt.Errorf("create the %s's account: %w", role, err)
	}
	return nil
}

func (c *country) signIn(ctx context.Context, login, password string) ([]*client.Client, error) {
	session, err := cli.Answer[client.Session](c.admin[0].CreateSession(ctx, client.SessionCreate{Login: login, Password: password}))
	if err != nil {
		return nil, fmt.Errorf("sign %s in: %w", login, err)
	}
	return c.connect(session.Token)
}
