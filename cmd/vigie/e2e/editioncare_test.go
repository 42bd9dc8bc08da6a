//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// makeRows returns the rows of up to twelve persons who have nothing in common.
func makeRows(count int) (rows []string) {
	given := strings.Fields("Ali Awa Omar Modou Ibou Fatou Lamine Khady Samba Penda Demba Coumba")
	surnames := strings.Fields("XARR QOLLE ZUMBA WEFFA XITTO QANDE ZOKKI WURMA XEBBU QISSA ZALTO WOGNE")
	for i := range count {
		rows = append(rows, fmt.Sprintf("%s %s;%d-%02d-%d;A0%d;D-%d;", given[i], surnames[i], 1960+3*i, i+1, i+13, 1937461+i*79193, i))
	}
	return rows
}

// undoPrinted undoes the batch that an import has printed.
func (o *listOffice) undoPrinted(out string) string {
	return o.ok("import", "undo", regexp.MustCompile(`import-\d{8}-\w{8}`).FindString(out), "--reason", "wrong file")
}

// searchRows returns who is found by the name and birth of each row, and by its passport.
func (o *listOffice) searchRows(rows []string) (found []string) {
	for _, row := range rows {
		cells := strings.Split(row, ";")
		for _, probe := range []string{
			fmt.Sprintf(`"names":[{"full":%q}],"birth":{"date":%q}`, cells[0], cells[1]),
			fmt.Sprintf(`"documents":[{"type":"passport","number":%q}]`, cells[2]),
		} {
			answer := call(o.test, o.nodes, 0, "POST", "/v1/match", []byte(`{"purpose":"test","reason":"a test",`+probe+"}"))
			if answer.status != http.StatusOK {
				o.test.Fatalf("%s", answer.body)
			}
			var lead client.Lead
			answer.decode(o.test, &lead)
			for _, c := range lead.Candidates {
				found = append(found, fmt.Sprint(probe, c.EntryId, c.Band))
			}
		}
	}
	return found
}

func TestE2ECutEditionAsksAndIsUndone(t *testing.T) {
	t.Parallel()
	o, rows := newListOffice(t), makeRows(10)
	o.ok(o.makeEdition("mbour", rows...)...)
	erased, acquitted := o.findActive("Penda QISSA"), "Samba XEBBU;1984-09-21;;D-8;"
	writeFile(t, o.path, []byte("Prénoms et nom;Né le;Passeport\nAli XARR;1960-01-13;A01937461\nAwa QOLLE;1963-02-14;A02016"))
	bare := []string{"import", "file", o.path, "--source", "Mbour", "--withdraw-gone"}
	o.fails(exitHeld, "--confirm-gone 8", append(bare, "--yes", "--confirm-gone", "7")...)
	o.fails(exitUsage, "--set action=", append(bare, "--forget")...)
	three := slices.Repeat([]client.WithdrawnEntry{{EntryId: erased}}, 3)
	body, err := json.Marshal(client.WithdrawalRequest{Reason: "cut", Entries: three, ListSize: 10})
	must(t, err)
	refusal := call(t, o.nodes, 0, "POST", "/v1/imports/b/withdrawals", body)
	o.has(string(refusal.body), "/confirm_gone")
	checkActiveRows(t, o.nodes, rows)

	out := o.ok(append(bare, "--confirm-gone", "8")...)
	o.has(out, `--set "action=locate"`, "8 gone", "(withdrawn)")
	o.erase(erased)
	o.ok(makeImport(t, o.path, []string{acquitted}, "--source", "mbour", "--wanted", "withdrawn")...)
	o.ok("entry", "withdraw", o.findActive("Samba XEBBU"), "--kind", "lifted", "--reason", "acquitted")
	o.has(strings.Join(strings.Fields(o.undoPrinted(out)), " "), "listed again 6", "entered anew 2")
	checkActiveRows(t, o.nodes, rows[:8])
	o.listQuestions(o.makeEdition("mbour", rows...), 2)
}

func TestE2EAnUnansweredQuestionChangesNothing(t *testing.T) {
	t.Parallel()
	o, rows, random := newListOffice(t), makeRows(12), rand.New(rand.NewPCG(2026, 2))
	o.ok(o.makeEdition("mbour", rows[:9]...)...)
	remarks := []string{"Arrested in 2018, active again", "Mandat levé à confirmer", "Décédé", "Dans nos locaux", "Frère d'une victime"}
	for range 12 {
		edition := slices.Clone(rows[:10+random.IntN(3)])
		for i, row := range edition {
			if i < 9 && random.IntN(2) == 0 {
				continue
			}
			// A held row may also differ from its entry in any cells.
			cells := strings.Split(row, ";")
			for at, other := range []string{"Bara YOFF", "1999-04-27", "C5519077", "J-1"} {
				if random.IntN(3) == 0 {
					cells[at] = other
				}
			}
			edition[i] = strings.Join(cells, ";") + remarks[random.IntN(len(remarks))]
		}
		o.fails(exitHeld, "0 added, 0 updated", append(o.makeEdition("mbour", edition...), "--confirm-gone", "9")...)
		checkActiveRows(t, o.nodes, rows[:9])
	}
}

func TestE2EAnImportAndItsUndoLeaveEverySearch(t *testing.T) {
	t.Parallel()
	o, rows, random := newListOffice(t), makeRows(9), rand.New(rand.NewPCG(2026, 3))
	o.ok(o.makeEdition("mbour", rows[:7]...)...)
	before := o.searchRows(rows)
	for range 4 {
		var edition []string
		for _, i := range random.Perm(len(rows))[:3+random.IntN(4)] {
			variants := []string{rows[i], rows[i] + "levé", strings.Replace(rows[i], ";A01", ";B77", 1), "Pape " + rows[i]}
			edition = append(edition, variants[random.IntN(len(variants))])
		}
		out := o.ok(append(o.makeEdition("mbour", edition...), "--not-wanted", "levé", "--confirm-gone", "7")...)
		if slices.Equal(before, o.searchRows(rows)) {
			t.Fatalf("the edition has changed no search:\n%s", out)
		}
		o.undoPrinted(out)
		if d := cmp.Diff(before, o.searchRows(rows)); d != "" {
			t.Fatalf("after the undo of %q:\n%s", edition, d)
		}
		checkActiveRows(t, o.nodes, rows[:7])
	}
}

func TestE2EUndoneEditionReachesAPostThatHoldsSomebody(t *testing.T) {
	t.Parallel()
	post := newOutpost(t)
	post.join()
	o := &listOffice{newCLI(t, post.home), t, post.home, filepath.Join(t.TempDir(), "list")}
	d := newDesk(t, post.post, newAccount(t, post.post, "first.line", "officer", 0),
		newAccount(t, post.home, "second.line", "supervisor", 0))
	const name = "Quirinella Wxodone"
	first := o.makeEdition("mbour", stayingRow, name+";1980-03-14;;;")
	first[slices.Index(first, "action=locate")] = "action=arrest"
	o.ok(first...)
	id := o.findActive(name)
	awaitEntry(t, post.post, "the entry", id, func(*client.Entry) bool { return true })
	hit := d.arrestByName(name)

	out := o.ok(o.makeEdition("mbour", stayingRow)...)
	d.awaitOrderOnBothLines(hit, "call_owner", name)
	o.undoPrinted(out)
	awaitEntry(t, post.post, "the entry again", id, func(e *client.Entry) bool { return e.Revision == 3 })
	d.awaitOrderOnBothLines(hit, "act", name)
	restoreAfterFsck(t, post.home)
}

func TestE2EEditionRemembersTheMostAnswers(t *testing.T) {
	t.Parallel()
	o, rows := newListOffice(t), []string{stayingRow}
	for i := range 2001 {
		rows = append(rows, fmt.Sprintf("Ali XARR;1980-03-14;A0%d;;levé", 1000000+i*719))
	}
	o.ok(append(o.makeEdition("mbour", rows...), "--not-wanted", "levé")...)
	o.fails(exitHeld, "1 held, 0 rejected, 2000 left out", "import", "file", o.path, "--source", "mbour")
}

// TestE2EAnErasureTakesOnlyThePersonsAnswer: the answers on a row that was added, and on one that was respelt, go with their entries.
func TestE2EAnErasureTakesOnlyThePersonsAnswer(t *testing.T) {
	t.Parallel()
	o, rows := newListOffice(t), makeRows(3)
	o.ok(o.makeEdition("mbour", rows[0])...)
	edition := o.makeEdition("mbour", strings.Replace(rows[0], "XARR", "XAAR", 1)+"levé", rows[1]+"Arrêté le 3 juin", rows[2]+"levé")
	o.ok(append(edition, "--not-wanted", "levé", "--wanted", "arrete-le-3-juin")...)
	checkAnswers := func(want int) {
		t.Helper()
		var settings client.SourceSettings
		call(t, o.nodes, 0, "GET", "/v1/imports/source?name=mbour", nil).decode(t, &settings)
		if len(settings.Answers) != want {
			t.Fatalf("the list remembers %v, want %d answers", settings.Answers, want)
		}
	}
	checkAnswers(3)
	for i, status := range []string{"withdrawn", "active"} {
		var page client.EntryList
		call(t, o.nodes, 0, "GET", "/v1/entries?status="+status, nil).decode(t, &page)
		if len(page.Items) != 1 {
			t.Fatalf("%d entries are %s", len(page.Items), status)
		}
		if status == "active" {
			o.ok("entry", "withdraw", page.Items[0].Id, "--reason", "acquitted")
		}
		o.ok("entry", "erase", page.Items[0].Id, "--reason", "no longer needed")
		checkAnswers(2 - i)
	}
	o.has(o.ok(o.makeEdition("mbour", stayingRow, rows[2]+"levé")...), "0 held, 0 rejected, 1 left out")
}

// Release 1.1.0 stored the name of a list as a key in the clear, which the upgrade hides.
func TestE2ENamedListOutlastsTheUpgrade(t *testing.T) {
	t.Parallel()
	c, rows := startRelease(t, fourthRelease, clustertest.Options{Nodes: 1}), makeRows(4)
	awaitLevel(t, c)
	o := &listOffice{newCLI(t, c), t, c, filepath.Join(t.TempDir(), "list")}
	o.ok(o.makeEdition("mbour", rows...)...)
	// Without --set, the import works only if the list remembers its settings.
	again := []string{"import", "file", o.path, "--source", "mbour"}
	restored := restoreAfterFsck(t, c)
	o.has(restored.ok(again...), "4 unchanged")

	c.Install(0, vigieBinary(t))
	must(t, c.Restart(t.Context(), 0))
	_, err := c.Leader(t.Context())
	must(t, err)
	o.has(o.ok(again...), "4 unchanged")
	must(t, c.Stop(0))
	o.fsck(0, filepath.Join(c.Dir(0), "data"))
}
