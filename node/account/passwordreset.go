package account

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"vigie/cluster"
	"vigie/internal/wrap"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// leaderTimeout is how long a reset waits for an election.
const leaderTimeout = 20 * time.Second

// reset is one request at work.
type reset struct {
	node   *cluster.Node
	events *audit.Log
	req    ResetRequest
	user   watchlist.User
	result ResetResult
}

func (r *reset) run(ctx context.Context) (ResetResult, error) {
	if err := r.catchUp(ctx); err != nil {
		return ResetResult{}, err
	}
	if err := r.findAccount(); err != nil {
		return ResetResult{}, err
	}
	if err := r.audit(ctx, "begun"); err != nil {
		return ResetResult{}, err
	}
	for _, step := range []func(context.Context) error{r.openIncident, r.settlePasskeys, r.replacePassword} {
		if err := step(ctx); err != nil {
			err = fmt.Errorf("the reset is not complete, so run the command again: %w", err)
			return ResetResult{}, errors.Join(err, r.audit(context.WithoutCancel(ctx), "failed"))
		}
	}
	return r.result, r.audit(ctx, "ok")
}

// catchUp waits until this node has the accounts as the leader has them.
func (r *reset) catchUp(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, leaderTimeout)
	defer cancel()
	for r.node.Linearizable(ctx) != nil {
		select {
		case <-ctx.Done():
			return errors.New("no majority of the voters answers, and nothing was changed: start the other nodes, " +
				"or see 'vigie recover --help' if they are lost")
		case <-time.After(200 * time.Millisecond):
		}
	}
	return nil
}

func (r *reset) findAccount() error {
	users, err := r.node.Registry().Users()
	if err != nil {
		return fmt.Errorf("read the accounts: %w", err)
	}
	var administrators []string
	for _, u := range users {
		if u.Login == r.req.Login && (r.user.ID == "" || r.user.Posting.FromHome) {
			r.user = u
		}
		if u.Administers() {
			administrators = append(administrators, u.Login)
		}
	}
	r.result = ResetResult{Login: r.user.Login, Alone: slices.Equal(administrators, []string{r.user.Login})}
	logins := strings.Join(administrators, ", ")
	switch {
	case r.user.ID == "":
		return fmt.Errorf("there is no account with this login; the administrators are: %s", logins)
	case r.user.Provider != "":
		return errors.New("this account has its password at the identity provider: reset it there, or name a local account")
	case r.user.Posting.FromHome:
		return errors.New("the home cluster keeps this account: run 'vigie user renew' there, or name a local account")
	case r.user.Disabled:
		return fmt.Errorf("this account is disabled; 'vigie user enable' by one of these administrators opens it again: %s", logins)
	}
	return nil
}

func (r *reset) audit(ctx context.Context, outcome string) error {
	event := watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "resetPassword", Principal: "node", Outcome: outcome,
		Subject: string(r.user.ID), Reason: r.req.Reason, Changes: []string{"password"},
	}
	if r.req.RemovePasskeys {
		event.Changes = append(event.Changes, "passkeys")
	}
	_, err := r.events.Append(ctx, event)
	return wrap.Error(err, "write the audit log")
}

// openIncident shows the reset to the administrators. An account that follows a colon in Watch can't close the incident,
// so whoever takes one over can't hide that from the others.
func (r *reset) openIncident(ctx context.Context) error {
	watch := "password_reset:" + string(r.user.ID)
	if r.result.Alone {
		watch = "password_reset"
	}
	what := "password"
	if r.req.RemovePasskeys {
		what = "password and passkeys"
	}
	text := fmt.Sprintf("Somebody on the machine of %s asked to reset the %s of %s. Call this harmless if the account's holder "+
		"confirms it; otherwise disable the account and treat the machine as stolen. The reason given: %s",
		r.node.Status().Name, what, r.user.Login, r.req.Reason)
	res, err := r.propose(ctx, command.CaseOpen{Case: watchlist.Case{
		Kind: watchlist.CaseIncident, Title: fmt.Sprintf("the password of %.36s was reset on a node's machine", r.user.Login), Watch: watch,
		// The leader's clock may be a little behind this one.
		KnownAt: r.node.Now().Add(-time.Minute).UnixMilli(),
		Steps:   []watchlist.CaseStep{{ID: uuid.NewString(), Act: watchlist.CaseNote, Text: text}},
	}})
	r.result.Incident = res.Case
	return err
}

// settlePasskeys removes or counts the passkeys. It precedes the new password, which ends the sessions that they opened.
func (r *reset) settlePasskeys(ctx context.Context) error {
	passkeys, err := r.node.Registry().Passkeys(r.user.ID)
	if err != nil || !r.req.RemovePasskeys {
		r.result.PasskeysKept = len(passkeys)
		return err
	}
	for _, k := range passkeys {
		if _, err := r.propose(ctx, command.PasskeyDrop{User: r.user.ID, ID: k.ID}); err != nil {
			return err
		}
		r.result.PasskeysRemoved++
	}
	return nil
}

func (r *reset) replacePassword(ctx context.Context) error {
	r.user.PasswordHash, r.user.MustChange = r.req.PasswordHash, true
	r.user.Unconfirmed = false // This is the way in for somebody who has restored, and has lost the key that came with it.
	_, err := r.propose(ctx, command.UserPut{User: r.user})
	return err
}

// propose returns once this node has applied the command.
func (r *reset) propose(ctx context.Context, body command.Body) (command.Result, error) {
	res, err := r.node.Propose(ctx, command.New(string(r.node.ID()), body))
	if err != nil {
		return res, err
	}
	if res.Code != command.OK {
		return res, fmt.Errorf("the cluster refuses: %s %v", res.Code, res.Fields)
	}
	return res, r.node.WaitIndex(ctx, res.Index)
}
