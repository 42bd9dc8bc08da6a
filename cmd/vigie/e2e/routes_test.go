//go:build e2e

package e2e

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

const guideShare = "identity,documents,templates,reports"

// routeShare lets the partners of the routes find boats, vehicles and phones too.
const routeShare = guideShare + ",objects"

// route is one way from the owner of a list to a desk.
type route struct {
	name string
	// at is where the traveller stands, and centre the cluster that keeps its records.
	at, centre *clustertest.Cluster
	// recipient is whom the owner calls about a withdrawal, and country the partner's code, or "" at home.
	recipient, country string
	// setLink connects or parts owner and recipient. isApart tells that they are parted unless something has to cross.
	setLink func(t *testing.T, isUp bool)
	isApart bool
	// carry takes a file each way.
	carry func(t *testing.T)

	officer, supervisor, admin *cli
}

// routeWorld is a country with a post or a partner on each route.
type routeWorld struct {
	t      *testing.T
	owner  *clustertest.Cluster
	keeper *cli
	// voter is the owner's own desk, and partner that of addMali.
	voter, partner *route
	persons        atomic.Uint64
}

func (c *cli) in(t *testing.T) *cli { return &cli{t: t, env: c.env} }

// tell runs a command that must succeed, and returns all that it prints.
func (c *cli) tell(args ...string) string {
	c.t.Helper()
	code, out, errs := c.run(c.t.Context(), "", args...)
	if code != exitOK {
		c.t.Fatalf("%v: %s%s", args, out, errs)
	}
	return out + errs
}

func (c *cli) lacks(text string, words ...string) {
	c.t.Helper()
	for _, word := range words {
		if strings.Contains(text, word) {
			c.t.Errorf("%q is in:\n%.3000s", word, text)
		}
	}
}

func describeCountry(code string) clustertest.Options {
	return clustertest.Options{Nodes: 1, Country: code, Set: map[string]string{"listen.partners": "127.0.0.1:0"}}
}

// initCountry runs 'partner init', and returns the command with which a partner adds the card.
func initCountry(v *cli, flags ...string) (add []string) {
	card := filepath.Join(v.t.TempDir(), "country.card")
	said := v.ok(append([]string{"partner", "init", card, "--name", "DPAF", "--key", card + ".key"}, flags...)...)
	return []string{"partner", "add", card, "--fingerprint", fingerprintRE.FindString(said)}
}

func carryFile(from *cli, country string, to *cli) {
	file := filepath.Join(from.t.TempDir(), "courier.feed")
	from.ok("partner", "export", country, file)
	to.ok("partner", "import", file)
}

// openSwitchedLink returns an address that leads to a cluster's listener for partners, and the switch of that link.
func openSwitchedLink(t *testing.T, c *clustertest.Cluster) (address string, set func(isUp bool)) {
	l, served := clustertest.NewLink(t), partnerAddr(t, c, 0)
	l.LeadTo(served)
	return l.Addr(), func(isUp bool) {
		l.Close()
		if isUp {
			l = clustertest.NewLinkAt(t, l.Addr())
			l.LeadTo(served)
		}
	}
}

func (w *routeWorld) staff(r *route) *route {
	r.officer, r.supervisor = newAccount(w.t, r.at, "first.line", "officer", 0), newAccount(w.t, r.at, "second.line", "supervisor", 0)
	if r.admin == nil {
		r.admin = newAccount(w.t, r.centre, "list.keeper", "administrator", 0)
	}
	return r
}

func (w *routeWorld) addPost(name, post string, home *route) *route {
	address, set := openSwitchedLink(w.t, home.at)
	var in client.EdgePostInvitation
	invitation := home.admin.ok("cluster", "post", "add", post, "--address", address, "--phone", routePhone, "--json")
	must(w.t, json.Unmarshal([]byte(invitation), &in))
	at := startNodes(w.t, clustertest.Options{Nodes: 1, Country: home.country, Feed: in.Invitation})
	r := w.staff(&route{name: name, at: at, centre: home.at, recipient: post, country: home.country, admin: home.admin})
	until(w.t, patience, "the home lacks the account", func() bool {
		code, _, _ := home.admin.run(w.t.Context(), "", "cluster", "post", "account", post, "second.line", "--decides")
		return code == exitOK
	})
	until(w.t, patience, "the appointment", func() bool { return (&outpost{t: w.t, post: at}).readHome().Supervisors > 0 })
	r.setLink = func(t *testing.T, isUp bool) {
		set(isUp)
		until(t, patience, "the post does not notice", func() bool { return (&outpost{t: t, post: at}).readHome().Linked == isUp })
	}
	return r
}

const routePhone = "+221 33 000 00 00"

func openOwner(t *testing.T) (*routeWorld, *route) {
	w := &routeWorld{t: t, owner: startNodes(t, describeCountry("SEN"))}
	voter := w.staff(&route{name: "voter", at: w.owner, centre: w.owner, setLink: func(*testing.T, bool) {}})
	w.keeper, w.voter = voter.admin, voter
	return w, voter
}

// openRoutes starts all routes. Those of one group share a link.
func openRoutes(t *testing.T) (w *routeWorld, groups [][]*route) {
	w, voter := openOwner(t)
	linked, cutOff := w.addPost("linked post", "rosso", voter), w.addPost("cut-off post", "diama", voter)
	cutOff.isApart = true
	cutOff.setLink(t, false)

	address, set := openSwitchedLink(t, w.owner)
	addOwner := initCountry(w.keeper, "--address", address)
	mali, gambia := startNodes(t, describeCountry("MLI")), startNodes(t, describeCountry("GMB"))
	partner := w.staff(&route{name: "linked partner", at: mali, centre: mali, recipient: "MLI", country: "MLI"})
	partner.setLink = func(_ *testing.T, isUp bool) { set(isUp) }
	w.keeper.ok(append(initCountry(partner.admin, "--address", partnerAddr(t, mali, 0)), "--share", routeShare, "--phone", routePhone)...)
	partner.admin.ok(addOwner...)
	itsPost := w.addPost("partner's post", "diboli", partner)
	itsPost.recipient, itsPost.setLink = "MLI", partner.setLink

	courier := w.staff(&route{name: "courier", at: gambia, centre: gambia, recipient: "GMB", country: "GMB", setLink: voter.setLink})
	w.keeper.ok(append(initCountry(courier.admin, "--courier"), "--courier", "--share", routeShare, "--phone", routePhone)...)
	courier.admin.ok(append(addOwner, "--courier")...)
	courier.carry = func(t *testing.T) {
		carryFile(w.keeper.in(t), "GMB", courier.admin.in(t))
		carryFile(courier.admin.in(t), "SEN", w.keeper.in(t))
	}
	return w, [][]*route{{partner, itsPost}, {courier}, {cutOff}, {voter, linked}}
}

// TestE2ERoutes runs every case on every route. docs/reference/sharing.md lists how the routes may differ.
// Below the large size, each case takes one route abroad and one at home, in turn.
func TestE2ERoutes(t *testing.T) {
	t.Parallel()
	w, groups := openRoutes(t)
	routes := slices.Concat(groups...)
	// The first half of the routes is abroad, and the second at home.
	turns := len(routes) / 2
	var running sync.WaitGroup
	for _, group := range groups {
		running.Go(func() {
			for _, r := range group {
				for i, c := range routeCases {
					if testkit.RunsSize(testkit.Large) || i%turns == slices.Index(routes, r)%turns {
						t.Run(r.name+"/"+c.name, func(t *testing.T) { c.play(w.beginCase(t, r)) })
					}
				}
			}
		})
	}
	running.Wait()

	// A restore has those who are held compared again, so their posts may have to call. Nobody may leave the list.
	readTasks := func(v *cli) string {
		var list client.StopList
		must(t, json.Unmarshal(v.get("/v1/stops"), &list))
		var lines []string
		for _, s := range slices.Concat(list.Items, list.Ended, list.ListAgain) {
			lines = append(lines, fmt.Sprintln(s.Id, s.Ticket, s.Measure, s.Free))
		}
		slices.Sort(lines)
		return strings.Join(lines, "")
	}
	before := readTasks(w.keeper)
	if after := readTasks(restoreAfterFsck(t, w.owner)); after != before {
		t.Errorf("the owner's tasks before a restore:\n%s\nand after it:\n%s", before, after)
	}
	restoreAfterFsck(t, groups[0][0].centre)
}

// routeCase is one case on one route. Its desk is where the traveller stands.
type routeCase struct {
	*desk
	world *routeWorld
	route *route
	// keeper works for the owner, and admin in the desk's country.
	keeper, admin *cli
}

func (w *routeWorld) beginCase(t *testing.T, r *route) *routeCase {
	d := &desk{&hitWorld{t: t, c: r.at, officer: r.officer.in(t), second: r.supervisor.in(t)}, filepath.Join(t.TempDir(), "live.jpg")}
	writeFile(t, d.photo, []byte("\xff\xd8\xff traveller"))
	return &routeCase{desk: d, world: w, route: r, keeper: w.keeper.in(t), admin: r.admin.in(t)}
}

// connected runs act while owner and desk can reach each other, and apart while they can't.
func (c *routeCase) connected(act func()) { c.withLink(true, act) }
func (c *routeCase) apart(act func())     { c.withLink(false, act) }

func (c *routeCase) withLink(isUp bool, act func()) {
	if isUp == c.route.isApart {
		c.route.setLink(c.t, isUp)
		defer c.route.setLink(c.t, !isUp)
	}
	act()
}

// deliver lets news cross until a condition holds.
func (c *routeCase) deliver(what string, holds func() bool) {
	c.t.Helper()
	c.connected(func() {
		until(c.t, patience, what, func() bool {
			if c.route.carry != nil {
				c.route.carry(c.t)
			}
			return holds()
		})
	})
}

// deliverWords lets news cross until a command prints all words.
func (c *routeCase) deliverWords(v *cli, words []string, args ...string) {
	c.t.Helper()
	out := ""
	defer func() { v.has(out, words...) }()
	c.deliver(strings.Join(args, " "), func() bool {
		_, out, _ = v.run(c.t.Context(), "", args...)
		return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(out, word) })
	})
}

// wanted is a listed person.
type wanted struct{ id, name string }

// drawName returns a name that resembles no other.
func drawName(seed uint64) string {
	sum := sha256.Sum256(binary.BigEndian.AppendUint64(nil, seed))
	var letters []byte
	for _, b := range sum[:10] {
		letters = append(letters, "BDFGKLMNPRSTVXZ"[b%15], "AEIOU"[b/15%5])
	}
	return string(letters[:10]) + " " + string(letters[10:])
}

// write lists a new person for arrest, with other fields if any. The entry has not crossed yet.
func (c *routeCase) write(fields object) wanted {
	c.t.Helper()
	name, now := drawName(c.world.persons.Add(1)), time.Now()
	e := object{
		"category": "smuggler", "action": "arrest", "names": []object{{"kind": "primary", "full": name}}, "births": []object{{"date": "1984"}},
		"legal_basis": borderLegalBasis, "offence": "smuggling by sea", "case_reference": "CASE-41", "facts": "the informant's words",
		"issued": now, "review_by": now.AddDate(0, 6, 0), "expires_at": now.AddDate(1, 0, 0), "releasable_to": strings.Fields(c.route.country),
	}
	maps.Copy(e, fields)
	return wanted{c.ask("/v1/entries", e).Id, name}
}

func (c *routeCase) ask(path string, body object) client.EntryWritten {
	c.t.Helper()
	return (&listOwner{t: c.t, c: c.world.owner}).write(path, body)
}

func (c *routeCase) list(fields object) wanted {
	c.t.Helper()
	p := c.write(fields)
	c.deliver("the entry", func() bool { return c.readCopy(p).Id != "" })
	return p
}

func (c *routeCase) readCopy(p wanted) (e client.Entry) {
	if r := call(c.t, c.route.at, 0, "GET", "/v1/entries/"+p.id, nil); r.status == http.StatusOK {
		r.decode(c.t, &e)
	}
	return e
}

func (c *routeCase) change(p wanted, fields object) {
	c.t.Helper()
	(&desk{hitWorld: &hitWorld{t: c.t, c: c.world.owner}}).patchEntry(p.id, string(mustJSON(c.t, fields)))
}

// end withdraws an entry, without a kind for "".
func (c *routeCase) end(p wanted, kind string) {
	c.t.Helper()
	body := object{"reason": "the court has written"}
	if kind != "" {
		body["kind"] = kind
	}
	c.ask("/v1/entries/"+p.id+"/withdraw", body)
}

// search waits for the indexes, and returns an officer's lead on a person.
func (c *routeCase) search(p wanted) string {
	c.t.Helper()
	return c.officer.until([]string{p.id}, describeSearch(p)...)
}

func describeSearch(p wanted) []string {
	return []string{"match", "name", p.name, "--purpose", "border_check", "--reason", "crossing", "--json"}
}

func (c *routeCase) stop(p wanted) (record string) {
	c.t.Helper()
	taken, _ := c.refer(c.search(p))
	return taken.Id
}

// arrest returns the record of an arrest, once the owner knows of it.
func (c *routeCase) arrest(p wanted) (record string) {
	c.t.Helper()
	record = c.makeHit(c.search(p))
	c.second.ok("hit", "follow-up", record, "--measure", "arrested")
	c.deliverWords(c.keeper, []string{"HELD (arrested)"}, "entry", "stops", p.id)
	return record
}

// expectOrder lets news cross until the desk's country gives an order, and checks that supervisor and officer then have it too.
func (c *routeCase) expectOrder(record string, order client.Order, words ...string) {
	c.t.Helper()
	var got []client.Order
	defer func() {
		if c.t.Failed() {
			c.t.Logf("want %s, centre and desk have %v", order, got)
		}
	}()
	c.deliver("the order", func() bool {
		got = []client.Order{readOrder(c.t, c.route.centre, record), readOrder(c.t, c.route.at, record)}
		// The order may be the same before and after the news, so the link stays until the words have crossed too.
		_, shown, _ := c.second.run(c.t.Context(), "", "hit", "show", record, "--json")
		isMissing := func(word string) bool { return !strings.Contains(shown, word) }
		return got[0] == order && got[1] == order && !slices.ContainsFunc(words, isMissing)
	})
	c.second.until(append(words, `"order": "`+string(order)+`"`), "hit", "show", record, "--json")
	until(c.t, patience, "the officer has another order", func() bool {
		var shift struct{ Referrals []client.Referral }
		must(c.t, json.Unmarshal([]byte(c.officer.ok("hit", "shift", "--json")), &shift))
		return slices.ContainsFunc(shift.Referrals, func(r client.Referral) bool {
			lacks := func(word string) bool { return !bytes.Contains(mustJSON(c.t, r), []byte(word)) }
			return r.Id == record && r.Stop != nil && r.Stop.Instruction.Order == order && !slices.ContainsFunc(words, lacks)
		})
	})
}

func readOrder(t *testing.T, c *clustertest.Cluster, record string) client.Order {
	var a client.Adjudication
	if r := call(t, c, 0, "GET", "/v1/adjudications/"+record, nil); r.status == http.StatusOK {
		r.decode(t, &a)
	}
	if a.Stop == nil {
		return ""
	}
	return a.Stop.Instruction.Order
}
