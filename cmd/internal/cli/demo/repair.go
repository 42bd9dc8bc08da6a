package demo

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// This file takes back what a visitor has changed and the tour depends on. Each function writes only what differs.

// repairReason stands in the audit log for whatever the tour puts right.
const repairReason = "Remis en état pour la visite (SPÉCIMEN)"

// rules are a country's settings and sharing policy.
type rules struct {
	settings client.SettingValues
	policy   client.SharingPolicy
}

func readRules(ctx context.Context, admin *client.Client) (rules, error) {
	settings, err := cli.Answer[client.SettingList](admin.ListSettings(ctx))
	if err != nil {
		return rules{}, fmt.Errorf("read the settings: %w", err)
	}
	policy, err := cli.Answer[client.SharingPolicy](admin.GetSharingPolicy(ctx, &client.GetSharingPolicyParams{}))
	if err != nil {
		return rules{}, fmt.Errorf("read the sharing policy: %w", err)
	}
	found := rules{settings: client.SettingValues{}, policy: *policy}
	for _, setting := range settings.Items {
		found.settings[setting.Key] = setting.Value
	}
	return found, nil
}

// restoreRules gives a country the rules that it had at the first call.
func (c *country) restoreRules(ctx context.Context, admin *client.Client) error {
	now, err := readRules(ctx, admin)
	if err != nil {
		return err
	}
	c.firstRules = cmp.Or(c.firstRules, &now)
	changed := client.SettingValues{}
	for key, value := range c.firstRules.settings {
		if now.settings[key] != value {
			changed[key] = value
		}
	}
	if len(changed) > 0 {
		if err := cli.Check(admin.ChangeSettings(ctx, client.SettingsInput{Values: changed, Reason: repairReason})); err != nil {
			return fmt.Errorf("restore the settings: %w", err)
		}
	}
	policy := c.firstRules.policy
	policy.Revision, policy.DecidedBy, policy.DecidedAt = now.policy.Revision, now.policy.DecidedBy, now.policy.DecidedAt
	if reflect.DeepEqual(policy, now.policy) {
		return nil
	}
	if policy.Terms == nil {
		policy.Terms = &[]client.PartnerTerms{} // Terms that are left out would stay as they are.
	}
	params := &client.SetSharingPolicyParams{IdempotencyKey: cli.IdempotencyKey()}
	if err := cli.Check(admin.SetSharingPolicy(ctx, params, policy)); err != nil {
		return fmt.Errorf("restore the sharing policy: %w", err)
	}
	c.firstRules = nil // The next call reads them as the node has stored them.
	return c.restoreRules(ctx, admin)
}

// resumeFaceSearch lets the nodes compare faces again.
func resumeFaceSearch(ctx context.Context, admin *client.Client) error {
	status, err := cli.Answer[client.ClusterStatus](admin.GetCluster(ctx))
	if err != nil || status.FaceSearch.On || status.FaceSearch.Since.IsZero() {
		return err
	}
	return cli.Check(admin.SwitchFaceSearch(ctx, client.FaceSearchInput{On: true, Reason: repairReason}))
}

// acceptRefused puts the partners' alerts that were refused back in force.
func acceptRefused(ctx context.Context, admin *client.Client) error {
	list, err := cli.Answer[client.PartnerItemList](admin.ListPartnerDecisions(ctx, &client.ListPartnerDecisionsParams{}))
	if err != nil {
		return fmt.Errorf("list the refused alerts: %w", err)
	}
	for _, item := range list.Items {
		if !slices.Contains([]client.PartnerItemState{"unreviewed", "refused", "same_person", "action"}, item.State) {
			continue
		}
		params := &client.DecideOnPartnerItemParams{IdempotencyKey: cli.IdempotencyKey()}
		in := client.PartnerDecisionInput{Id: item.Id, Decision: "accept", Reference: SpecimenMark}
		if err := cli.Check(admin.DecideOnPartnerItem(ctx, params, in)); err != nil {
			return fmt.Errorf("accept a refused alert: %w", err)
		}
	}
	return nil
}

// matches reports whether a user is as the demonstration has made the account.
func (a account) matches(u client.User) bool {
	return u.Login == a.login && !u.Disabled && !u.MustChange && string(u.Role) == a.role && u.Post == a.post && u.Authority == ""
}

// restoreAccounts gives the staff their roles, posts and rights back. The account whose login is lockedOut also gets its password back.
func (c *country) restoreAccounts(ctx context.Context, admin *client.Client, accounts []account, lockedOut string) error {
	users, err := cli.Answer[client.UserList](admin.ListUsers(ctx, &client.ListUsersParams{}))
	if err != nil {
		return fmt.Errorf("list the accounts: %w", err)
	}
	for _, user := range users.Items {
		i := slices.IndexFunc(accounts, func(a account) bool { return a.login == user.Login })
		if i < 0 || (accounts[i].matches(user) && user.Login != lockedOut) {
			continue
		}
		patch, err := json.Marshal(client.UserPatch{
			Role: client.Role(accounts[i].role), Post: json.RawMessage(strconv.Quote(accounts[i].post)), Authority: json.RawMessage("null"),
			Disabled: new(false), MustChange: new(false), Password: c.staff.password,
		})
		if err != nil {
			return err
		}
		params := &client.UpdateUserParams{IdempotencyKey: cli.IdempotencyKey()}
		if err := cli.Check(admin.UpdateUserWithBody(ctx, user.Id, params, "application/merge-patch+json", bytes.NewReader(patch))); err != nil {
			return fmt.Errorf("restore the account %s: %w", user.Login, err)
		}
	}
	return nil
}

// restoreStaff restores the accounts of both countries. While the link is whole, it waits until the edge post has its own.
func (t *tour) restoreStaff(ctx context.Context, lockedOut string) error {
	atHome := slices.Concat(firstAccounts, laterAccounts)
	for c, accounts := range map[*country][]account{t.home: atHome, t.neighbour: {neighbourAccount}} {
		admin, err := c.connectAdmin()
		if err != nil {
			return err
		}
		if err := c.restoreAccounts(ctx, admin, accounts, lockedOut); err != nil {
			return err
		}
	}
	return await(ctx, "the edge post's accounts", func() (bool, error) {
		users, err := cli.Answer[client.UserList](t.edge.admin[0].ListUsers(ctx, &client.ListUsersParams{}))
		isMissing := func(a account) bool { return a.post == edgePost && !slices.ContainsFunc(users.Items, a.matches) }
		return err == nil && (t.link.isDown() || !slices.ContainsFunc(atHome, isMissing)), err
	})
}

// readmit signs an account in that a visitor has disabled, or given another password.
func (t *tour) readmit(ctx context.Context, c *country, login string) (*client.Client, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.restoreStaff(ctx, login); err != nil {
		return nil, err
	}
	return c.staff.signIn(ctx, login)
}

// repair restores the rules and accounts of both countries, and the force of the neighbour's alerts.
func (t *tour) repair(ctx context.Context) error {
	for _, c := range []*country{t.home, t.neighbour} {
		admin, err := c.connectAdmin()
		if err != nil {
			return err
		}
		if err := c.restoreRules(ctx, admin); err != nil {
			return err
		}
		if err := resumeFaceSearch(ctx, admin); err != nil {
			return fmt.Errorf("resume the face search: %w", err)
		}
		if err := acceptRefused(ctx, admin); err != nil {
			return err
		}
	}
	return t.restoreStaff(ctx, "")
}

// listLasting returns the requests that would take a part of the demonstration away for good, as patterns of http.ServeMux.
func (t *tour) listLasting(ctx context.Context) ([]string, error) {
	patterns := []string{
		"DELETE /v1/partners/" + homeCode, "DELETE /v1/partners/" + neighbourCode, "DELETE /v1/edge-posts/" + edgePost,
		"DELETE /v1/cluster/members/{member}", "POST /v1/cluster/thefts", "PUT /v1/country", "POST /v1/country/keys", "POST /v1/country/epoch",
	}
	for _, c := range []*country{t.home, t.neighbour} {
		key, err := cli.Answer[client.Me](c.admin[0].GetMe(ctx))
		if err != nil {
			return nil, fmt.Errorf("identify the demonstration's own key: %w", err)
		}
		patterns = append(patterns, "DELETE /v1/keys/"+key.Id)
	}
	return patterns, nil
}
