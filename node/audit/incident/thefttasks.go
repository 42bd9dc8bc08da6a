package incident

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// maxNamed is how many accounts, keys or records a task names.
const maxNamed = 20

// instructions has the English text of each task. Its subject takes the place of %s.
var instructions = map[string]string{
	"member_away": "The next step waits for %s. Start or reconnect what is silent, or take it out with 'vigie cluster remove NODE'.",
	"under_way":   "The cluster is still at the step '%s'. If this stays, the leader's log says why.",
	"authority": "Give every tablet and script the new certificate ('vigie cluster keys --out ca.pem'), then run " +
		"'vigie cluster rotate authority --finish --reason %s'. Until then the thief can pose as a node to them.",
	"passwords": "Have these people change their passwords, administrators first, with 'vigie login LOGIN --new-password'; " +
		"or run 'vigie user renew LOGIN': %s.",
	"webhooks": "Within a day, run 'vigie hit webhook rotate NAME' and give the receiver that secret in place of the old one: %s.",
	"since":    "Nothing that it sent is marked yet. Say when it was last in your hands: 'vigie cluster stolen %s --since TIME'.",
	"records":  "These records are marked, since the thief may have made them. Check each with 'vigie hit show ID': %s.",
	"withdrawn": "These entries and documents were withdrawn or erased while the thief had the machine. Add anew those that nobody of " +
		"yours took off: %s.",
	"changed": "These entries and documents were added or changed while the thief had the machine. " +
		"Check each with 'vigie entry history ID'; 'vigie cluster stolen NAME' lists all: %s.",
	"backup": "Make a backup now. Restoring an earlier one would undo this report about %s.",
	"newcomers": "These accounts, keys, nodes and posts were made while the thief had the machine. Remove those you don't know, " +
		"and report such a node as stolen too: %s.",
	"other_secrets": "Revoke officers' API keys that were used at %s, and replace the identity provider's client secret and any password " +
		"in a webhook's address. Look through 'vigie audit list' for changes and passkeys that nobody of yours made.",
	"other_posts": "The API keys of these posts still search: %s. Did the machine serve one of them? Then revoke its keys: " +
		"'vigie cluster stolen NAME --post POST'.",
	"staff_reset": "The post held the passwords of these accounts, which now open nothing. Renew them with 'vigie user renew LOGIN' " +
		"or a staff sheet; 'vigie user list' marks them all: %s.",
	"post_accounts": "Whoever had an account at %s must change that password wherever else they use it.",
	"notify": "The thief can read the list. Tell the partners, and within 72 hours the data protection authority: " +
		"'vigie incident add %s notified TEXT'.",
	"close": "When the checks above are done, make another backup and close the incident: 'vigie incident add %s closed TEXT'.",
}

type taskList []watchlist.Task

// add appends a task, unless it has no subjects.
func (l *taskList) add(code string, subjects ...string) {
	if len(subjects) == 0 {
		return
	}
	subject := strings.Join(subjects[:min(len(subjects), maxNamed)], ", ")
	if len(subjects) > maxNamed {
		subject += fmt.Sprintf(" (+%d)", len(subjects)-maxNamed)
	}
	*l = append(*l, watchlist.Task{Code: code, Subject: subject, Detail: fmt.Sprintf(instructions[code], subject)})
}

// ListTasks returns what people must still do after a theft, the most urgent first. A task leaves the list when the cluster sees
// that it is done; the checks that it can't see end with the incident.
func (r *TheftResponder) ListTasks(c *watchlist.Case) ([]watchlist.Task, error) {
	var tasks taskList
	t := c.Theft
	if !t.IsPost {
		if err := r.addSecretTasks(&tasks, c); err != nil {
			return nil, err
		}
	}
	if c.ClosedAt > 0 {
		return tasks, nil
	}
	if err := r.addStaffTask(&tasks, t); err != nil {
		return nil, err
	}
	tasks.add("backup", t.Machine)
	if err := r.addChangeTasks(&tasks, c); err != nil {
		return nil, err
	}
	if err := r.addPostsTask(&tasks, t); err != nil {
		return nil, err
	}
	if t.Since == 0 {
		tasks.add("since", t.Machine)
	} else if err := r.addReviewTasks(&tasks, c.ID, t); err != nil {
		return nil, err
	}
	if t.IsPost {
		tasks.add("post_accounts", t.Machine)
	} else {
		tasks.add("other_secrets", t.Machine)
	}
	if c.MetAt == 0 {
		tasks.add("notify", string(c.ID))
	}
	tasks.add("close", string(c.ID))
	return tasks, nil
}

// addSecretTasks adds what is needed before a stolen node's secrets are useless.
func (r *TheftResponder) addSecretTasks(tasks *taskList, c *watchlist.Case) error {
	t, reg := c.Theft, r.Node.Registry()
	authority, errAuthority := r.Rotation.Authority()
	users, errUsers := reg.Users()
	hooks, errHooks := reg.Webhooks()
	keyTasks, errKeys := r.Federation.ListKeyTasks()
	if err := errors.Join(errAuthority, errUsers, errHooks, errKeys); err != nil {
		return err
	}
	open := findOpenStep(t)
	if open != "" {
		tasks.add("under_way", string(open))
		tasks.add("member_away", pick(r.Node.Status().Members, func(m cluster.MemberStatus) (string, bool) {
			return m.Name, !m.Reachable && m.ID != t.Node
		})...)
	}
	*tasks = append(*tasks, keyTasks...)
	// An earlier replacement of the authority holds the cluster key up until it is finished.
	if open == "" && command.AuthorityName(authority.Certificates[0].Raw) == t.Authority ||
		open == watchlist.TheftClusterKey && len(authority.Certificates) > 1 {
		tasks.add("authority", string(c.ID))
	}
	slices.SortStableFunc(users, func(a, b watchlist.User) int { return strings.Compare(string(a.Role), string(b.Role)) })
	tasks.add("passwords", pick(users, func(u watchlist.User) (string, bool) { return u.Login, u.PasswordExposed && !u.Disabled })...)
	tasks.add("webhooks", pick(hooks,
		func(w watchlist.Webhook) (string, bool) { return w.Name, w.At <= t.Done[watchlist.TheftCredentials] })...)
	return nil
}

// maxReviewed is how many of the newest records are searched for the task that names the marked ones.
const maxReviewed = 5000

// addRecordsTask names the records that the thief may have made.
func addRecordsTask(tasks *taskList, reg *registry.Store, incident watchlist.CaseID, t *watchlist.Theft) error {
	records, err := reg.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: t.Since, Limit: maxReviewed,
	})
	tasks.add("records", pick(records, func(a watchlist.Adjudication) (string, bool) {
		return string(a.ID), t.Taints(a.BeforeMarkOf(incident))
	})...)
	return err
}

// addReviewTasks adds what was made between the theft and the step that shut the thief out.
func (r *TheftResponder) addReviewTasks(tasks *taskList, incident watchlist.CaseID, t *watchlist.Theft) error {
	reg := r.Node.Registry()
	err := addRecordsTask(tasks, reg, incident, t)
	if err != nil || t.IsPost {
		return err
	}
	users, errUsers := reg.Users()
	keys, errKeys := registry.APIKeys.List(reg)
	members, errMembers := reg.Members()
	posts, errPosts := reg.EdgePosts()
	exposed, errWindow := r.findWindow(t)
	isNew := exposed.contains
	tasks.add("newcomers", slices.Concat(
		pick(members, func(m watchlist.Member) (string, bool) { return m.Name, isNew(m.JoinedAt) }),
		pick(posts, func(p watchlist.EdgePost) (string, bool) { return p.Name, p.RemovedAt == 0 && isNew(p.AddedAt) }),
		pick(keys, func(k watchlist.APIKey) (string, bool) { return string(k.ID), !k.Revoked && isNew(k.CreatedAt) }),
		pick(users, func(u watchlist.User) (string, bool) { return u.Login, !u.Disabled && isNew(u.CreatedAt) }),
	)...)
	return errors.Join(errUsers, errKeys, errMembers, errPosts, errWindow)
}

// pick returns the names of the items that name chooses.
func pick[T any](items []T, name func(T) (string, bool)) (names []string) {
	for _, item := range items {
		if text, ok := name(item); ok {
			names = append(names, text)
		}
	}
	return names
}
