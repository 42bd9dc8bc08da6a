//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptrace"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/eval"
)

// caseSystem is a program that keeps its warrants in step, as the integrator's guide says.
type caseSystem struct {
	t    *testing.T
	c    *clustertest.Cluster
	node int
	key  string
	// warrants has the entries that it wants listed, and copies what the changes have told it.
	warrants map[string]object
	copies   map[string]client.Entry
	hits     map[string]client.ListHit
	cursor   string
}

func newCaseSystem(t *testing.T, c *clustertest.Cluster, flags ...string) *caseSystem {
	created := newCLI(t, c).ok(append([]string{"key", "create", "cases", "--role", "keeper"}, flags...)...)
	return &caseSystem{
		t: t, c: c, key: "Bearer " + regexp.MustCompile(`vk_\S+`).FindString(created), cursor: "start",
		warrants: map[string]object{}, copies: map[string]client.Entry{}, hits: map[string]client.ListHit{},
	}
}

func dayFromNow(days int) time.Time {
	return time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, days)
}

// file makes up a warrant that ends in 25 days, and returns its reference.
func (s *caseSystem) file(name string, fields object) string {
	reference := fmt.Sprintf("W-%04d", len(s.warrants))
	s.warrants[reference] = object{
		"names": []object{{"kind": "primary", "full": name}}, "category": "smuggler", "action": "arrest", "legal_basis": "specimen",
		"offence": "specimen", "case_reference": "DKR/" + reference,
		"issued": dayFromNow(-9), "review_by": dayFromNow(25), "expires_at": dayFromNow(25),
	}
	maps.Copy(s.warrants[reference], fields)
	return reference
}

func (s *caseSystem) try(method, path string, in any) reply {
	s.t.Helper()
	var body []byte
	if in != nil {
		body = mustJSON(s.t, in)
	}
	r, err := patiently(s.t, s.c, s.node, method, path, body, "Authorization", s.key)
	must(s.t, err)
	return r
}

func (s *caseSystem) ask(method, path string, in, out any) {
	s.t.Helper()
	r := s.try(method, path, in)
	if r.status != http.StatusOK {
		s.t.Fatalf("%s: %d %s", path, r.status, r.body)
	}
	r.decode(s.t, out)
}

func (s *caseSystem) makeLines(references []string) object {
	var lines []object
	for i, reference := range references {
		lines = append(lines, object{"line": i + 1, "reference": reference, "entry": s.warrants[reference]})
	}
	return object{"lines": lines}
}

// send sends warrants, and expects one of some outcomes for each. It returns the last result.
func (s *caseSystem) send(outcomes string, references ...string) (last client.ImportResult) {
	s.t.Helper()
	hasLostRace := func(r client.ImportResult) bool { return r.Code == "exists" || r.Code == "revision_conflict" }
	for some := range slices.Chunk(references, 10) {
		var report client.ImportReport
		until(s.t, patience, "the lines keep losing races", func() bool {
			report = client.ImportReport{}
			s.ask("POST", s.nameBatch()+"/entries", s.makeLines(some), &report)
			return !slices.ContainsFunc(report.Results, hasLostRace)
		})
		for _, last = range report.Results {
			if !strings.Contains(outcomes, string(last.Outcome)) {
				s.t.Fatalf("%s: %+v, want %s", some[last.Line-1], last, outcomes)
			}
		}
	}
	return last
}

func (s *caseSystem) nameBatch() string { return "/v1/imports/" + strings.ToLower(rand.Text()) }

// lift ends warrants by a field that names them, and returns the last result.
func (s *caseSystem) lift(field string, values ...string) client.ImportResult {
	s.t.Helper()
	var entries []object
	for _, value := range values {
		entries = append(entries, object{field: value, "kind": "lifted"})
	}
	var report client.ImportReport
	s.ask("POST", s.nameBatch()+"/withdrawals", object{"reason": "lifted by the court", "entries": entries}, &report)
	return report.Results[len(values)-1]
}

// poll reads all changes, and counts them.
func (s *caseSystem) poll() (count int) {
	s.t.Helper()
	for more := true; more; {
		var page client.EntryList
		s.ask("GET", "/v1/entries?limit=7&since="+s.cursor, nil, &page)
		changes := page.Changes
		for _, e := range changes.Entries {
			s.copies[e.Id] = e
		}
		for _, id := range changes.Erased {
			delete(s.copies, id)
		}
		for _, h := range changes.Hits {
			s.hits[h.Id] = h
		}
		count += len(changes.Entries) + len(changes.Erased) + len(changes.Hits)
		s.cursor, more = changes.Cursor, changes.More
	}
	return count
}

// findActive returns the entry that is in force for a reference, or the zero value.
func (s *caseSystem) findActive(reference string) client.Entry {
	s.t.Helper()
	s.poll()
	for _, e := range s.copies {
		if e.Status == "active" && slices.Contains(e.References, reference) {
			return e
		}
	}
	return client.Entry{}
}

// edit changes an entry as an administrator does.
func (s *caseSystem) edit(e *client.Entry, patch object) {
	s.t.Helper()
	r := call(s.t, s.c, s.node, "PATCH", "/v1/entries/"+e.Id, mustJSON(s.t, patch),
		"If-Match", fmt.Sprintf(`"%d"`, e.Revision), "Content-Type", "application/merge-patch+json")
	expectEqual(s.t, string(r.body), r.status, http.StatusOK)
}

func expectEqual[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s: %v, want %v", what, got, want)
	}
}

func makeFaces(photo []byte) []object { return []object{{"photo": object{"image": photo}}} }

// TestE2ECaseSystemStaysInStep gives a photo to one warrant in fifty, or with VIGIE_ALL_PHOTOS to each.
func TestE2ECaseSystemStaysInStep(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	models, portraits := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 3, Faces: true, ModelsDir: models, Set: map[string]string{"watch.entries_per_day": "100"}})
	s, admin := newCaseSystem(t, c), newCLI(t, c)
	readPortrait := func(n int) []byte {
		return readFile(t, filepath.Join(portraits, fmt.Sprintf("profile-picture-%d.jpg", n)))
	}
	var all []string
	for i, name := range eval.Names(1, 500) {
		all = append(all, s.file(name, nil))
		if i%50 == 0 || os.Getenv("VIGIE_ALL_PHOTOS") != "" {
			s.warrants[all[i]]["faces"] = makeFaces(readPortrait(1))
		}
	}
	s.warrants[all[1]]["case_reference"] = s.warrants[all[0]]["case_reference"]

	// The client gives up before the answer, not knowing what was written.
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotFirstResponseByte: giveUp})
	_, _ = request(ctx, c, 0, "POST", s.nameBatch()+"/entries", mustJSON(t, s.makeLines(all[:5])), "Authorization", s.key)
	s.send("created unchanged", all[:250]...)
	expectEqual(t, "first changes", s.poll(), 250)

	leader, err := c.Leader(t.Context())
	must(t, err)
	c.Kill9(leader)
	s.node = (leader + 1) % 3
	s.send("created unchanged", all...)
	expectEqual(t, "changes under the new leader", s.poll(), 250)
	must(t, c.Restart(t.Context(), leader))

	first, second, third := s.findActive(all[0]), s.findActive(all[1]), s.findActive(all[50])
	admin.ok("entry", "merge", second.Id, "--into", first.Id, "--reason", "entered twice")
	admin.endEntry(third.Id, "executed")
	admin.ok("entry", "relist", third.Id, "--reason", "he has escaped")
	expectEqual(t, "changes by people", s.poll(), 4)
	s.send("unchanged", all...)
	expectEqual(t, "changes after sending all again", s.poll(), 0)

	for _, reference := range []string{all[0], all[50]} {
		before := s.findActive(reference)
		s.warrants[reference]["warnings"] = []string{"armed"}
		expectEqual(t, "changed entry", s.send("replaced", reference).Id, before.Id)
		expectEqual(t, "face", s.findActive(reference).Faces[0].Id, before.Faces[0].Id)
		s.warrants[reference]["faces"] = makeFaces(readPortrait(2))
		s.send("replaced", reference)
		after := s.findActive(reference).Faces
		expectEqual(t, "the photo was replaced", len(after) == 1 && after[0].Id != before.Faces[0].Id, true)
	}
	admin.ok("entry", "erase", second.Id, third.Id, "--reason", "no longer needed")
	checkEndings(s, all)

	var incidents struct{ Items []object }
	call(t, c, s.node, "GET", "/v1/incidents", nil).decode(t, &incidents)
	expectEqual(t, "incidents", len(incidents.Items), 0)
	for id, e := range s.copies {
		var stored client.Entry
		s.ask("GET", "/v1/entries/"+id+"?consistency=local", nil, &stored)
		expectEqual(t, "revision of a copy", e.Revision, stored.Revision)
	}
	expectEqual(t, "copies", len(s.copies), 499)
}

// checkEndings lifts the warrants that were merged or listed again, and some others.
func checkEndings(s *caseSystem, all []string) {
	t := s.t
	for _, reference := range []string{all[0], all[1], all[50]} {
		result := s.lift("reference", reference)
		expectEqual(t, "outcome", result.Outcome, "rejected")
		expectEqual(t, "cause", result.Errors[0].Code, "still_listed")
		expectEqual(t, "successor", result.Successor, s.findActive(reference).Id)
	}
	for _, reference := range []string{all[1], all[50]} {
		expectEqual(t, "ending of the successor", s.lift("entry_id", s.findActive(reference).Id).Outcome, "replaced")
		expectEqual(t, "the same ending again", s.lift("reference", reference).Outcome, "unchanged")
		expectEqual(t, "an ended warrant", s.send("rejected", reference).Errors[0].Code, "entry_withdrawn")
	}
	expectEqual(t, "twenty endings", s.lift("reference", all[200:220]...).Outcome, "replaced")
	expectEqual(t, "in force", s.findActive(all[210]).Id, "")
}

func TestE2EChangeCursor(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	s, admin := newCaseSystem(t, c), newCLI(t, c)
	id := s.send("created", s.file("Ysolde Wxobrief", object{"review_by": dayFromNow(-1), "expires_at": time.Now().Add(3 * time.Second)})).Id
	until(t, patience, "an expiry is no change", func() bool { s.poll(); return s.copies[id].Status == "expired" })

	customs := newCaseSystem(t, c, "--service", "Douanes")
	expectEqual(t, "another service's cursor", customs.try("GET", "/v1/entries?since="+s.cursor, nil).code(), "cursor_invalid")
	expectEqual(t, "another service's changes", customs.poll(), 0)
	var all []string
	for _, name := range eval.Names(2, 256) {
		all = append(all, customs.file(name, nil))
	}
	for round := range 5 {
		for _, w := range customs.warrants {
			w["contact"] = fmt.Sprint("unit ", round)
		}
		customs.ask("POST", customs.nameBatch()+"/entries", customs.makeLines(all), &object{})
	}
	admin.has(string(s.try("GET", "/v1/entries?since="+s.cursor, nil).body), "cursor_expired", "since=start")
	s.cursor = "start"
	expectEqual(t, "from the start", s.poll(), 1)

	key, file := filepath.Join(t.TempDir(), "backup.key"), filepath.Join(t.TempDir(), "backup")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(admin.ok("backup", "key", "--out", key, "--json")), &made))
	admin.ok("backup", "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	restored := serveRestored(t, admin, file, key, freeAddr(t))
	restored.fails(exitFailure, "was restored", "entry", "list", "--since", s.cursor)
	restored.has(restored.ok("entry", "list", "--since", "start"), id, "W-0000")
}

func TestE2EListKeeper(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"watch.entries_per_day": "5"}})
	s, customs, admin := newCaseSystem(t, c), newCaseSystem(t, c, "--service", "Douanes"), newCLI(t, c)
	var id string
	for _, name := range eval.Names(3, 8) {
		id = s.send("created", s.file(name, nil)).Id
	}
	for _, path := range []string{"/v1/users", "/v1/keys", "/v1/edge-posts", "/v1/adjudications", "/v1/audit"} {
		expectEqual(t, path, s.try("GET", path, nil).status, http.StatusForbidden)
	}
	expectEqual(t, "erasure", s.try("POST", "/v1/erasures", object{"ended": true, "reason": "tidying"}).status, http.StatusForbidden)
	expectEqual(t, "another's entry", customs.lift("entry_id", id).Code, "foreign_origin")
	s.ask("GET", "/v1/entries", nil, &object{})
	customs.ask("GET", "/v1/entries", nil, &object{})
	incidents := admin.until([]string{"looks through"}, "incident", "list")
	expectEqual(t, "incidents", strings.Count(incidents, "looks through"), 1)
	admin.has(admin.tell("key", "create", "mali", "--role", "partner"), "grants nothing")
	admin.has(admin.tell("user", "add", "mali", "--role", "partner"), "grants nothing")

	admin.until([]string{"8 OF THEM WITHIN 30 DAYS"}, "status")
	admin.has(string(admin.get("/metrics")), "vigie_entries_ending_soon 8", "vigie_entries_review_due_soon 8")
	keeper := newAccount(t, c, "clerk", "keeper", 0)
	expectEqual(t, "due entries", strings.Count(keeper.ok("entry", "review"), "ends on"), 8)
	keeper.has(keeper.ok("entry", "list", "--sort=-case_reference", "--limit", "1"), id, "1 of 8")
	keeper.has(keeper.ok("entry", "list", "--search", "W-0007", "--purpose", "test", "--reason", "a call"), id)
}

// TestE2EResendingUndoesNoReview has each kind of publisher repeat its dates after each kind of review, and then change them.
func TestE2EResendingUndoesNoReview(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	s, keeper := newCaseSystem(t, c), newAccount(t, c, "clerk", "keeper", 0)
	const assessment = "The court has confirmed the warrant."
	day := func(n int) string { return dayFromNow(n).Format(time.DateOnly) }
	publishers := map[string]func(name, contact string, days int){
		"Program": func(name, contact string, days int) {
			s.warrants[name] = s.warrants[s.file(name, object{
				"case_reference": name, "contact": contact, "review_by": dayFromNow(days), "expires_at": dayFromNow(days),
			})]
			s.send("created replaced unchanged", name)
		},
		"Edition": func(name, contact string, days int) {
			text := "full name,case,category,action,legal basis,offence,whom to call,review date,end date\n" +
				strings.Join([]string{name, name, "smuggler,arrest,warrant,smuggling", contact, day(days), day(days)}, ",")
			keeper.ok("import", "file", writeFile(t, filepath.Join(t.TempDir(), "list.csv"), []byte(text)), "--source", name)
		},
	}
	reviews := map[string]func(e *client.Entry) int{
		"Longer": func(e *client.Entry) int {
			s.edit(e, object{"review_by": dayFromNow(400), "expires_at": dayFromNow(400), "extension_assessment": assessment})
			return 400
		},
		"Shorter": func(e *client.Entry) int {
			s.edit(e, object{"review_by": dayFromNow(20), "expires_at": dayFromNow(20)})
			return 20
		},
		"Sheet": func(e *client.Entry) int {
			sheet := s.try("POST", "/v1/exports", object{"format": "csv", "reason": "review", "entries": []string{e.Id}}).body
			sheet = bytes.ReplaceAll(sheet, []byte(day(25)), []byte(day(400)))
			keeper.ok("import", "file", writeFile(t, filepath.Join(t.TempDir(), "due.csv"), sheet), "--set", "extension_assessment="+assessment)
			return 400
		},
	}
	for publisher, publish := range publishers {
		for kind, review := range reviews {
			name := "Wxo" + publisher + " Wxo" + kind
			read := func() *client.Entry {
				s.poll()
				all := slices.Collect(maps.Values(s.copies))
				return &all[slices.IndexFunc(all, func(e client.Entry) bool { return e.CaseReference == name })]
			}
			expect := func(contact string, days int) {
				e := read()
				got := []string{e.Contact, e.ReviewBy.Format(time.DateOnly), e.ExpiresAt.Format(time.DateOnly)}
				expectEqual(t, name, fmt.Sprint(got), fmt.Sprint([]string{contact, day(days), day(days)}))
			}
			publish(name, "Rosso", 25)
			decided := review(read())
			for _, contact := range []string{"Rosso", "Diama", "Karang"} {
				publish(name, contact, 25)
				expect(contact, decided)
			}
			publish(name, "Karang", 10)
			expect("Karang", 10)
		}
	}
}
