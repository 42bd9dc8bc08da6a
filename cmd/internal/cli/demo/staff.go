package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// staff are the people who work at one cluster. Each is signed in when needed, and again when the session has ended.
type staff struct {
	ca, password string
	// findURL returns the address of a node that runs.
	findURL func() string

	mu      sync.Mutex
	tokens  map[string]string
	clients map[cli.Link]*client.Client
	// provedAt tells when each session last gave its password, by node and token.
	provedAt map[cli.Link]time.Time
}

func newStaff(ca []byte, password string, findURL func() string) *staff {
	return &staff{
		ca: string(ca), password: password, findURL: findURL, tokens: map[string]string{}, clients: map[cli.Link]*client.Client{},
		provedAt: map[cli.Link]time.Time{},
	}
}

// connect returns a client of a running node, with an API key or a session's token.
func (s *staff) connect(credential string) (*client.Client, error) {
	link := cli.Link{Server: s.findURL(), CA: s.ca, Key: credential}
	s.mu.Lock()
	defer s.mu.Unlock()
	if known := s.clients[link]; known != nil {
		return known, nil
	}
	// The retries outlast an election.
	made, err := cli.NewClient(link, patience, 8)
	if err == nil {
		s.clients[link] = made
	}
	return made, err
}

// findToken returns the token of an account's last session, or "".
func (s *staff) findToken(login string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tokens[login]
}

// signIn returns a client whose session is valid.
func (s *staff) signIn(ctx context.Context, login string) (*client.Client, error) {
	token := s.findToken(login)
	api, err := s.connect(token)
	if err != nil || (token != "" && cli.Check(api.GetMe(ctx)) == nil) {
		return api, err
	}
	session, err := cli.Answer[client.Session](api.CreateSession(ctx, client.SessionCreate{Login: login, Password: s.password}))
	if err != nil {
		return nil, fmt.Errorf("sign %s in: %w", login, err)
	}
	s.mu.Lock()
	s.tokens[login] = session.Token
	s.mu.Unlock()
	return s.connect(session.Token)
}

// keepProved gives an account's password before its node would ask for it, since a visitor has none to type.
func (s *staff) keepProved(login string) {
	const interval = 4 * time.Minute
	link := cli.Link{Server: s.findURL(), Token: s.findToken(login)}
	s.mu.Lock()
	isDue := link.Token != "" && time.Since(s.provedAt[link]) > interval
	if isDue {
		s.provedAt[link] = time.Now()
	}
	s.mu.Unlock()
	if api, err := s.connect(link.Token); isDue && err == nil {
		// After a failure the console asks, or the next try succeeds.
		_ = cli.Check(api.ConfirmPresence(context.Background(), client.PresenceInput{Password: s.password}))
	}
}

// signInAll signs several accounts in at the same time.
func (s *staff) signInAll(ctx context.Context, logins ...string) error {
	var work errgroup.Group
	for _, login := range logins {
		work.Go(func() error {
			_, err := s.signIn(ctx, login)
			return err
		})
	}
	return work.Wait()
}

// account is a member of the staff.
type account struct{ login, role, post, fullName string }

// addAccount makes an account that can sign in without choosing a password first.
func (s *staff) addAccount(ctx context.Context, admin *client.Client, a account) error {
	// must_change is true unless it is sent, and the typed request leaves false out.
	body, err := json.Marshal(map[string]any{
		"login": a.login, "password": s.password, "role": a.role, "post": a.post, "must_change": false, "full_name": a.fullName,
	})
	if err != nil {
		return err
	}
	params := &client.CreateUserParams{IdempotencyKey: cli.IdempotencyKey()}
	if err := cli.Check(admin.CreateUserWithBody(ctx, params, "application/json", bytes.NewReader(body))); err != nil {
		return fmt.Errorf("create the account %s: %w", a.login, err)
	}
	return nil
}

// addOfficerKey makes the API key of a post's desk, and returns its secret. It lasts so long that no node warns of its end.
func addOfficerKey(ctx context.Context, admin *client.Client, post string) (string, error) {
	end := time.Now().AddDate(0, 6, 0).UTC().Truncate(time.Second)
	in := client.KeyCreate{Label: "demo " + post, Role: client.RoleOfficer, Post: post, ExpiresAt: end}
	key, err := cli.Answer[client.KeyCreated](admin.CreateKey(ctx, &client.CreateKeyParams{IdempotencyKey: cli.IdempotencyKey()}, in))
	if err != nil {
		return "", fmt.Errorf("create the key of %s: %w", post, err)
	}
	return key.Secret, nil
}
