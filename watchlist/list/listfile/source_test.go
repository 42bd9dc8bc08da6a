package listfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"vigie/watchlist"
	"vigie/watchlist/roster"
)

func readEdition(t *testing.T, file string, opt Options, remembered SourceSettings) *Edition {
	t.Helper()
	opt.Source = "mbour"
	e, err := ReadEdition([]byte(file), opt, remembered)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// rememberFirst returns what a source remembers of its first edition.
func rememberFirst(t *testing.T, file string, opt Options) SourceSettings {
	t.Helper()
	return *readEdition(t, file, opt, SourceSettings{}).MakeSettings()
}

func TestASourceRemembersOnlySafeAnswers(t *testing.T) {
	for _, c := range []struct {
		header, text string
		isWanted     bool
		want         string
	}{
		{"Observations", "Arrêté avec Demba", true, "add held:remark"},
		{"Observations", "Arrêté avec Demba", false, "left_out held:remark"},
		{"Qualité", "Cuisinier", true, "add add"},
		{"Qualité", "Cuisinier", false, "left_out held:label"},
	} {
		opt := withCase()
		opt.Wanted = map[string]bool{}
		for _, hold := range readEntries(t, makeTable(c.header, c.text), opt).Holds {
			opt.Wanted[hold.ID] = c.isWanted
		}
		settings := rememberFirst(t, makeTable(c.header, c.text), opt)
		for range 2 {
			next := readEdition(t, makeTable(c.header, c.text, c.text), withoutSettings(), settings)
			settings = *next.MakeSettings()
			if got := showPlan(next.List); got != c.want || strings.Contains(strings.ToLower(fmt.Sprint(settings)), "demba") {
				t.Errorf("%+v: %s, with %v", c, got, settings)
			}
		}
		if left := readEdition(t, makeTable("Dossier", "D"), withoutSettings(), settings).MakeSettings().Answers; len(left) > 0 {
			t.Errorf("%+v: the answers outlast their rows", c)
		}
	}
}

func TestASourceAsksAgainOfWhoWasTakenOff(t *testing.T) {
	opt, settings := withCase(), SourceSettings{}
	opt.Wanted = map[string]bool{"withdrawn": true}
	for _, want := range []string{"add", "held:withdrawn"} {
		e := readEdition(t, makeTable("Dossier", "D"), opt, settings)
		e.ApplyMatches([]Match{{Line: 2, Entry: string(makeID(1)), Relation: "withdrawn"}})
		if got := showPlan(e.List); got != want {
			t.Errorf("%s, want %s", got, want)
		}
		opt, settings = withoutSettings(), *e.MakeSettings()
	}
}

func TestASourceForgetsWhatHasPassed(t *testing.T) {
	file := makeTable("Dossier", "D")
	settings := rememberFirst(t, file, withCase("issued", "2026-01-13", "extension_assessment", "still at large", "status", "suspended"))
	if len(settings.Set) != len(withCase().Set) {
		t.Errorf("remembers %v", settings.Set)
	}
	late := withoutSettings()
	late.Today = time.Date(2029, 11, 1, 0, 0, 0, 0, time.UTC)
	if missing := readEdition(t, file, late, settings).Missing; !slices.Equal(missing, []string{"expires_at"}) {
		t.Errorf("two months before the end date, it asks for %v", missing)
	}
}

func TestASourceFollowsAColumnThatMoves(t *testing.T) {
	opt := withCase()
	opt.Columns = map[string]roster.Field{"4": roster.Father}
	settings := rememberFirst(t, makeTable("Xyz", "Demba"), opt)
	moved := makeTable("Ville;Xyz", "Podor;Demba")
	if got := readEdition(t, moved, withoutSettings(), settings).Plan[0].Person.Parents; got.Father != "Demba" {
		t.Errorf("remembered: %+v", got)
	}
	other := withoutSettings()
	other.Columns = map[string]roster.Field{"5": roster.Mother}
	if got := readEdition(t, moved, other, settings).Plan[0].Person.Parents; got != (watchlist.Parents{Mother: "Demba"}) {
		t.Errorf("given anew: %+v", got)
	}
	settings = rememberFirst(t, makeTable("", "Demba"), opt)
	if _, err := ReadEdition([]byte(makeTable("Ville;", "Podor;Demba")), withoutSettings(), settings); err == nil {
		t.Error("a column without a header is read by its old number")
	}
}

func TestASourceAsksAgainWhenASheetIsAdded(t *testing.T) {
	makeBook := func(sheets ...string) string {
		book := excelize.NewFile()
		var file strings.Builder
		for _, name := range sheets {
			_, err := book.NewSheet(name)
			if err := errors.Join(err, book.SetSheetRow(name, "A1", &[]string{"Nom", "Prénom", "Né le"}),
				book.SetSheetRow(name, "A2", &[]string{"XAL", "Omar", "14/05/1980"})); err != nil {
				t.Fatal(err)
			}
		}
		if err := book.Write(&file); err != nil {
			t.Fatal(err)
		}
		return file.String()
	}
	opt := withCase()
	opt.Sheet = "Mai"
	settings := rememberFirst(t, makeBook("Avril", "Mai"), opt)
	if q := readEdition(t, makeBook("Avril", "Mai"), withoutSettings(), settings).Question; q != nil {
		t.Errorf("the same sheets: %v", q)
	}
	if q := readEdition(t, makeBook("Avril", "Mai", "Juin"), withoutSettings(), settings).Question; q == nil {
		t.Error("last month's sheet is read")
	}
}

func TestASourceRemembersTheChoiceFromAPublicList(t *testing.T) {
	const file = `{"id":"a","schema":"Person","properties":{"name":["Ali Xa"]}}
{"id":"b","schema":"Person","properties":{"name":["Ali Xb"]}}`
	opt := withCase()
	opt.Only = []string{"b"}
	next := readEdition(t, file, withoutSettings(), rememberFirst(t, file, opt))
	if len(next.Records) != 1 || next.Records[0].Entry.Source.ID != "b" {
		t.Errorf("%d records, %v", len(next.Records), next.Question)
	}
}

func TestAnAnswerForAKindLeavesRememberedAnswers(t *testing.T) {
	const remark = "Arrêté en 2019"
	opt, next := withCase(), withoutSettings()
	opt.Wanted = map[string]bool{remark: true}
	settings := rememberFirst(t, makeTable("Observations", "", remark), opt)
	file := makeTable("Observations", remark, remark)
	next.Wanted = map[string]bool{readEntries(t, file, opt).makeKindID("remark"): false}
	if got := showPlan(readEdition(t, file, next, settings).List); got != "left_out add" {
		t.Error(got)
	}
}
