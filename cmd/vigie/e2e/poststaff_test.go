//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

const chosenAtPost = "the ferry leaves before dawn"

// issuePassword runs a command that prints a one-time password, and returns that.
func issuePassword(v *cli, args ...string) string {
	var u struct {
		Password string `json:"one_time_password"`
	}
	must(v.t, json.Unmarshal([]byte(v.ok(append(args, "--json")...)), &u))
	return u.Password
}

// tryPassword signs in at a cluster, and returns nil if that is refused. A one-time password is replaced by chosenAtPost.
func tryPassword(t *testing.T, c *clustertest.Cluster, login, password string) *cli {
	v := newCLI(t, c)
	v.env["VIGIE_CONTEXT"] = filepath.Join(t.TempDir(), "context.json")
	code, _, errs := v.run(t.Context(), password+"\n"+chosenAtPost+"\n", "login", login, "--server", c.URL(0), "--ca", c.Admin.CAFile)
	if code == exitOK {
		return v
	}
	v.has(errs, "401")
	return nil
}

func mustSignIn(t *testing.T, c *clustertest.Cluster, login, password string) *cli {
	t.Helper()
	v := tryPassword(t, c, login, password)
	if v == nil {
		t.Fatalf("%s can't sign in", login)
	}
	return v
}

// awaitAccount waits until a cluster lists an account of which ok holds.
func awaitAccount(v *cli, login string, ok func(client.User) bool) {
	v.t.Helper()
	until(v.t, patience, "the account "+login+" does not change", func() bool {
		var list client.UserList
		must(v.t, json.Unmarshal([]byte(v.ok("user", "list", "--json")), &list))
		for _, u := range list.Items {
			if u.Login == login && ok(u) {
				return true
			}
		}
		return false
	})
}

// addStaff makes an account for the post at home, and returns its one-time password once the post has it.
func (o *outpost) addStaff(login, role string) string {
	password := issuePassword(o.homeV, "user", "add", login, "--role", role, "--post", "Kidira")
	awaitAccount(o.postV, login, func(u client.User) bool { return u.FromHome })
	return password
}

// TestE2EStaffWorkWithoutALink follows two accounts of the home through an outage, a dismissal and the post's theft.
func TestE2EStaffWorkWithoutALink(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionArrest)
	o.join()
	o.homeV.has(o.homeV.ok("user", "add", "list.keeper", "--role", "administrator", "--post", "kidira"), "can't sign in at kidira")
	local := newAccount(t, o.post, "post.chief", "officer", 0)
	forOfficer, forChief := o.addStaff("first.line", "officer"), o.addStaff("post.chief", "supervisor")
	o.untilSays(o.postV, "decide at this post: 1", "status")
	o.untilSays(o.homeV, "kidira has its own account post.chief", "user", "list")
	o.until("the list", func() bool { return o.finds(referredName) })
	if strings.Contains(o.postV.ok("user", "list"), "list.keeper") {
		t.Error("the post holds an administrator of its home")
	}

	restoreLink := o.dropLink()
	d := newDesk(t, o.post, mustSignIn(t, o.post, "first.line", forOfficer), mustSignIn(t, o.post, "post.chief", forChief))
	hit := d.makeHit(o.matchPapers(d.officer, referredName))
	alone := d.report(local, o.matchPapers(local, referredName), "confirmed")
	d.second.fails(exitFailure, "same_person", "hit", "decide", alone.Id, "--verdict", "confirmed", "--ground", "interview")
	o.postV.fails(exitFailure, "home cluster keeps this account", "user", "renew", "first.line")
	restoreLink()
	o.until("the hit at home", func() bool {
		var a client.Adjudication
		_, out, _ := o.homeV.run(t.Context(), "", "hit", "show", hit, "--json")
		return json.Unmarshal([]byte(out), &a) == nil && a.Status == client.VerdictConfirmed
	})
	awaitAccount(o.homeV, "first.line", func(u client.User) bool { return !u.MustChange })
	if tryPassword(t, o.home, "first.line", chosenAtPost) != nil || tryPassword(t, o.home, "first.line", forOfficer) != nil {
		t.Error("the home takes a password that was chosen or used up at the post")
	}

	restoreLink = o.dropLink()
	o.homeV.has(o.homeV.ok("user", "disable", "post.chief"), "NOT EVERYWHERE", "kidira has not heard", "kidira has its own account")
	restoreLink()
	awaitAccount(o.postV, "post.chief", func(u client.User) bool { return u.FromHome && u.Disabled })
	d.second.fails(exitFailure, "401", "hit", "list")
	o.homeV.ok("user", "enable", "post.chief")
	awaitAccount(o.postV, "post.chief", func(u client.User) bool { return u.FromHome && !u.Disabled })
	mustSignIn(t, o.post, "post.chief", chosenAtPost)

	unused := o.addStaff("night.shift", "officer")
	o.homeV.has(o.homeV.ok("cluster", "stolen", "kidira", "--json"), "first.line, night.shift, post.chief")
	if tryPassword(t, o.home, "night.shift", unused) != nil {
		t.Error("a password that the stolen post holds opens the home")
	}
}

// TestE2EOneAccountConfirmsOnce: neither a second machine nor a local renewal lets one person make a hit that takes two.
func TestE2EOneAccountConfirmsOnce(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionArrest)
	o.join()
	atHome := mustSignIn(t, o.home, "post.chief", o.addStaff("post.chief", "supervisor"))
	awaitAccount(o.postV, "post.chief", func(u client.User) bool { return !u.MustChange })
	o.until("the list", func() bool { return o.finds(referredName) })
	atPost := mustSignIn(t, o.post, "post.chief", chosenAtPost)
	record := newDesk(t, o.post, atPost, atHome).report(atPost, o.matchPapers(atPost, referredName), "confirmed").Id
	confirm := []string{"hit", "decide", record, "--verdict", "confirmed", "--ground", "interview"}
	atHome.until([]string{record}, "hit", "list", "--json")
	atHome.fails(exitFailure, "same_person", confirm...)

	newAccount(t, o.post, "relief", "supervisor", 0)
	o.untilSays(o.homeV, "relief", "cluster", "post", "list", "--json")
	o.homeV.fails(exitFailure, "kidira has made one", "user", "disable", "relief")
	o.homeV.ok("cluster", "post", "account", "kidira", "relief", "--decides")
	o.untilSays(o.postV, "decide at this post: 2", "status")
	relief := mustSignIn(t, o.post, "relief", issuePassword(o.postV, "user", "renew", "relief"))
	relief.fails(exitFailure, "403", confirm...)
	o.untilSays(o.homeV, "relief was renewed at the post", "incident", "list", "--json")
	o.untilSays(o.homeV, `"renewed"`, "cluster", "post", "list", "--json")
	o.until("the post's acknowledgement", func() bool {
		return !strings.Contains(o.homeV.ok("cluster", "post", "list", "--json"), "not_heard")
	})
	o.homeV.ok("cluster", "post", "account", "kidira", "relief", "--decides")
	o.untilSays(o.postV, "decide at this post: 2", "status")
	relief.ok(confirm...)
}

// TestE2ERestoreReopensNoAccountOfAPost: the home learns from the post whom it had shut out after its backup.
func TestE2ERestoreReopensNoAccountOfAPost(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.join()
	forLocal := issuePassword(o.postV, "user", "add", "made.here")
	forStaff := o.addStaff("first.line", "officer")
	o.untilSays(o.homeV, "made.here", "cluster", "post", "list", "--json")
	key, backup := filepath.Join(t.TempDir(), "key.txt"), filepath.Join(t.TempDir(), "home.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(o.homeV.ok("backup", "key", "--out", key, "--json")), &made))
	o.homeV.ok("backup", "--config", filepath.Join(o.home.Dir(0), "vigie.yaml"), "--to", backup, "--recipient", made.Recipient)

	forNewcomer := o.addStaff("newcomer", "officer")
	o.homeV.ok("user", "disable", "first.line")
	o.homeV.ok("cluster", "post", "account", "kidira", "made.here", "--disabled")
	awaitAccount(o.postV, "made.here", func(u client.User) bool { return u.Disabled })
	must(t, o.home.Stop(0))
	address := freeAddr(t)
	restored := serveRestored(t, o.homeV, backup, key, address)
	restored.until([]string{"kidira/made.here"}, "status", "--json")
	o.link.LeadTo(address)
	awaitAccount(restored, "first.line", func(u client.User) bool { return u.Disabled && u.PostWarnings == nil })
	restored.until([]string{"newcomer"}, "cluster", "post", "list", "--json")
	if tryPassword(t, o.post, "made.here", forLocal) != nil || tryPassword(t, o.post, "first.line", forStaff) != nil {
		t.Error("the restore has reopened an account")
	}
	mustSignIn(t, o.post, "newcomer", forNewcomer)
}
