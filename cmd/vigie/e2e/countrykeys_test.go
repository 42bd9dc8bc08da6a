//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// keyHolder is a country of one node that shares with one partner.
type keyHolder struct {
	*cli
	nodes                      *clustertest.Cluster
	partner, card, fingerprint string
}

// pairKeyHolders pairs Senegal with a Mali that startMali starts. The flags are those of each side's 'partner add'.
func pairKeyHolders(
	t *testing.T, startMali func(*testing.T, clustertest.Options) *clustertest.Cluster, senFlags, maliFlags []string,
) (sen, mali *keyHolder) {
	options := func() clustertest.Options {
		return clustertest.Options{Nodes: 1, Set: map[string]string{"listen.partners": freeAddr(t)}}
	}
	ofMali := options()
	ofMali.Country = "MLI"
	mali, sen = &keyHolder{nodes: startMali(t, ofMali), partner: "SEN"}, &keyHolder{nodes: startNodes(t, options()), partner: "MLI"}
	for _, k := range []*keyHolder{sen, mali} {
		k.cli = newCLI(t, k.nodes)
		k.card, k.fingerprint = countrySetup(t, k.nodes)
	}
	sen.ok(append([]string{"partner", "add", mali.card, "--fingerprint", mali.fingerprint, "--share", "identity"}, senFlags...)...)
	mali.ok(append([]string{"partner", "add", sen.card, "--fingerprint", sen.fingerprint, "--share", "identity"}, maliFlags...)...)
	return sen, mali
}

// share adds an entry for the partner and returns its id.
func (k *keyHolder) share(name string) string {
	entry := strings.NewReplacer(`"specimen": true`, `"specimen": true, "releasable_to": ["`+k.partner+`"]`,
		"DIALLO", name, "O00012345", "L"+name).Replace(exampleEntry(k.t))
	// The first release knows none of these fields.
	entry = regexp.MustCompile(`(?m)^ *"(parents|warnings|contact)":.*$`).ReplaceAllString(entry, "")
	var w client.EntryWritten
	r := call(k.t, k.nodes, 0, "POST", "/v1/entries", []byte(entry), "Idempotency-Key", "country-keys-"+name)
	if r.decode(k.t, &w); w.Id == "" {
		k.t.Fatalf("%d %s", r.status, r.body)
	}
	return w.Id
}

func (k *keyHolder) awaitStatus(words ...string) { k.t.Helper(); k.until(words, "partner", "status") }

func (k *keyHolder) awaitKeysTaken() {
	k.t.Helper()
	until(k.t, patience, "the partner's new keys", func() bool { return !strings.Contains(k.ok("partner", "status"), "Check the keys") })
}

func (k *keyHolder) offlineKey() string { return filepath.Join(filepath.Dir(k.card), "country.key") }

func (k *keyHolder) replaceKeys() {
	k.ok("country", "replace-keys", "--reason", "a node was stolen")
	k.awaitStatus("until the offline key signs")
	certifyCountry(k.t, k.cli, k.offlineKey(), filepath.Join(k.t.TempDir(), "request.txt"))
}

func (k *keyHolder) export(args ...string) string {
	file := filepath.Join(k.t.TempDir(), "list.feed")
	k.ok(append([]string{"partner", "export", k.partner, file}, args...)...)
	return file
}

// serveStolenCopy runs what a thief makes of a node's folder by backup and restore.
func serveStolenCopy(t *testing.T, c *clustertest.Cluster, partners string) *cli {
	v, key, file := newCLI(t, c), filepath.Join(t.TempDir(), "key.txt"), filepath.Join(t.TempDir(), "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", key, "--json")), &made))
	v.ok("backup", "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	return serveRestored(t, v, file, key, partners)
}

func TestE2ECountryKeysByLink(t *testing.T) {
	t.Parallel()
	sen, mali := pairKeyHolders(t, startNodes, nil, nil)
	sen.share("SARRXA")
	mali.awaitStatus("1 entries")
	thief := serveStolenCopy(t, sen.nodes, freeAddr(t))
	mali.share("KEITAX")
	thief.until([]string{"1 entries"}, "partner", "status")

	early := filepath.Join(t.TempDir(), "early.txt")
	sen.ok("country", "request", early)
	sen.ok("country", "sign", early, "--with", sen.offlineKey())
	sen.ok("country", "replace-keys", "--reason", "a node was stolen")
	sen.fails(exitFailure, "keys that were replaced", "country", "install", early)
	sen.replaceKeys()
	sen.awaitKeysTaken()
	mali.share("TRAORX")
	sen.share("NDIAYX")
	sen.awaitStatus("2 entries")
	mali.awaitStatus("2 entries", "somebody used an old key")
	thief.has(thief.ok("partner", "status"), "1 entries", "refuses this cluster's keys")
	mali.has(mali.ok("audit", "list", "--lines"), "retired_key")
	mali.fails(exitFailure, "has replaced the keys", "partner", "add", sen.card, "--fingerprint", sen.fingerprint, "--replace")

	must(t, mali.nodes.Stop(0))
	sen.has(sen.ok("partner", "status"), "the link is down")
	sen.replaceKeys()
	sen.replaceKeys()
	sen.ok("country", "setup", "--name", "DPAF", "--address", partnerAddr(t, sen.nodes, 0), "--new-key")
	certifyCountry(t, sen.cli, sen.offlineKey(), early)
	sen.awaitStatus("has not shown that it took")
	must(t, mali.nodes.Restart(t.Context(), 0))
	sen.awaitKeysTaken()
	sen.share("FALLXX")
	mali.awaitStatus("3 entries")
}

// TestE2ECountryKeysOneWay: only Senegal connects. Both countries replace their keys, and neither is taken for a thief.
func TestE2ECountryKeysOneWay(t *testing.T) {
	t.Parallel()
	sen, mali := pairKeyHolders(t, startNodes, nil, []string{"--courier"})
	sen.share("SARRXA")
	partnerSettled(t, sen.cli, "MLI", 1)
	old := sen.export()
	sen.replaceKeys()
	mali.replaceKeys()
	mali.share("KEITAX")
	sen.awaitStatus("1 entries")
	sen.awaitKeysTaken()
	mali.awaitKeysTaken()
	mali.fails(exitFailure, "old_certificate", "partner", "import", old)
}

func TestE2ECountryKeysByCourier(t *testing.T) {
	t.Parallel()
	sen, mali := pairKeyHolders(t, startNodes, []string{"--courier"}, []string{"--courier"})
	sen.share("SARRXA")
	mali.share("KEITAX")
	partnerSettled(t, sen.cli, "MLI", 1)
	old := sen.export()
	mali.ok("partner", "import", old)
	thief := serveStolenCopy(t, sen.nodes, freeAddr(t))
	next := func(from, to *keyHolder) string {
		var p client.Partner
		must(t, json.Unmarshal([]byte(to.ok("partner", "show", to.partner, "--json")), &p))
		return from.export("--from", string(mustJSON(t, p.Receiving.Size)))
	}
	underWay := mali.export()
	sen.replaceKeys()
	sen.ok("partner", "import", underWay)
	thief.ok("partner", "import", underWay)
	sen.awaitStatus("1 entries", "has not shown that it took")
	mali.ok("partner", "import", next(sen, mali))
	mali.fails(exitFailure, "old_certificate", "partner", "import", old)
	mali.share("TRAORX")
	back := next(mali, sen)
	thief.fails(exitFailure, "does not open", "partner", "import", back)
	sen.ok("partner", "import", back)
	sen.awaitStatus("2 entries")
	sen.awaitKeysTaken()
}

// TestE2ECountryKeysAtPost: a post that a thief has fed returns to its home's list, and refuses the thief from then on.
func TestE2ECountryKeysAtPost(t *testing.T) {
	t.Parallel()
	o, stolen := newOutpost(t), freeAddr(t)
	const wanted, later = "Zerbinetta Wxohalt", "Osmodia Wxolater"
	o.enrols(wanted, watchlist.ActionArrest)
	o.join()
	o.until("the list", func() bool { return o.finds(wanted) })
	thief := serveStolenCopy(t, o.home, stolen)
	thief.ok("cluster", "confirm", "--post", "kidira", "--reason", "the thief wants it served")
	thief.ok("entry", "withdraw", o.entries[wanted], "--reason", "a friend")
	var forged client.EntryWritten
	file := writeFile(t, filepath.Join(t.TempDir(), "entry.json"), []byte(exampleEntry(t)))
	must(t, json.Unmarshal([]byte(thief.ok("entry", "add", file, "--json")), &forged))
	o.entries["Mamadou Diallo"] = forged.Id
	o.postV.ok("cluster", "post", "home", stolen)
	o.until("the thief's list", func() bool { return !o.finds(wanted) && o.finds("Mamadou Diallo") })

	for range 2 {
		o.homeV.ok("country", "replace-keys", "--reason", "a node was stolen")
	}
	o.homeV.has(o.homeV.ok("cluster", "post", "list"), "kidira has not taken the new keys")
	o.postV.ok("cluster", "post", "home", o.served)
	o.until("the true list", func() bool { return o.finds(wanted) && !o.finds("Mamadou Diallo") })
	o.homeV.ok("country", "replace-keys", "--reason", "another node was stolen")
	o.enrols(later, watchlist.ActionLocate)
	o.until("a later entry", func() bool { return o.finds(later) })
	if list := o.homeV.ok("cluster", "post", "list"); strings.Contains(list, "new keys") {
		t.Error(list)
	}
	o.postV.ok("cluster", "post", "home", stolen)
	o.untilSays(o.postV, "NO LINK", "status")
	if !o.finds(wanted) {
		t.Error("the post believed the old keys")
	}
}

// TestE2ERemovedPostMakesNoHit: its late verdict is shown at home, but opens no record, which is what webhooks follow.
func TestE2ERemovedPostMakesNoHit(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	const wanted = "Zerbinetta Wxohalt"
	o.enrols(wanted, watchlist.ActionLocate)
	o.join()
	o.until("the list", func() bool { return o.finds(wanted) })
	officer := newAccount(t, o.post, "post.awa", "officer", 0)
	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")
	given := (&hitWorld{t: t, c: o.post}).report(officer, o.matchPapers(officer, wanted), "confirmed")
	o.homeV.has(o.homeV.ok("cluster", "post", "remove", "kidira"), "vigie cluster stolen kidira")
	o.postV.ok("cluster", "post", "home", o.served)
	o.untilSays(o.homeV, "after its removal", "cluster", "post", "list")
	o.homeV.until([]string{"late_finding", "verdict=confirmed"}, "audit", "list", "--lines")
	if list := o.homeV.ok("hit", "list", "--all"); strings.Contains(list, given.Id) {
		t.Error(list)
	}
}

func TestE2EPostNeedsListener(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2})
	v := newCLI(t, c)
	v.fails(exitFailure, "set listen.partners", "cluster", "post", "add", "kidira", "--address", c.Addr(1), "--address", freeAddr(t))
	v.fails(exitFailure, "nothing to replace", "country", "replace-keys", "--reason", "there are none")
}
