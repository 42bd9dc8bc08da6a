package matcher

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/index/biographic"
	"vigie/index/document"
	"vigie/index/name"
	"vigie/watchlist"
)

// desk is a matcher with the real comparators and indexes of names, births and documents. Faces
// are the world's fakes: a score s is worth an LLR of 10s-3, and the operating point is at 0.5.
type desk struct {
	*world
	t           *testing.T
	names       *name.Index
	numbers     *document.Index
	biographics *biographic.Index
	matcher     *Matcher
}

func newDesk(t *testing.T, change ...func(*Config)) *desk {
	t.Helper()
	d := &desk{world: newWorld(), t: t, numbers: document.New(), biographics: biographic.New()}
	var err error
	d.names = name.New()
	t.Cleanup(func() { _ = d.names.Close() })
	c := d.config()
	c.Names, c.Documents, c.Biographics, c.BaseRate = d.names, d.numbers, d.biographics, 1e-4
	c.TargetAskRate, c.Country = 0.1, id(1).Origin()
	for _, f := range change {
		f(&c)
	}
	if d.matcher, err = New(c); err != nil {
		t.Fatal(err)
	}
	return d
}

func born(date string) watchlist.Birth {
	d, err := watchlist.ParsePartialDate(date)
	if err != nil {
		panic(err)
	}
	return watchlist.Birth{From: d}
}

// list adds an entry; date may be "".
func (d *desk) list(full, date string, change ...func(*watchlist.Entry)) *watchlist.Entry {
	e := d.add(len(d.entries)+1, -1)
	e.Names[0].Full = full
	if date != "" {
		e.Births = []watchlist.Birth{born(date)}
	}
	for _, f := range change {
		f(e)
	}
	changes := []watchlist.Change{{ID: e.ID, Entry: e}}
	for _, apply := range []func([]watchlist.Change, uint64) error{d.names.Apply, d.numbers.Apply, d.biographics.Apply} {
		if err := apply(changes, 1); err != nil {
			d.t.Fatal(err)
		}
	}
	return e
}

// photo gives an entry a photo that every probe's face scores so against.
func (d *desk) photo(score float64) func(*watchlist.Entry) {
	return func(e *watchlist.Entry) {
		e.Faces, d.faces[e.ID] = []watchlist.Face{{ID: "photo", Model: testModel, Template: []byte{1}, Quality: ratedGood}}, score
	}
}

func passport(number string, issuer watchlist.Country) []watchlist.Document {
	return []watchlist.Document{{Type: "passport", Number: number, Issuer: issuer}}
}

// check is a border check by an officer; full and date may be "".
func (d *desk) check(full, date string, change ...func(*watchlist.Probe)) *watchlist.Lead {
	d.t.Helper()
	p := watchlist.Probe{Purpose: watchlist.PurposeBorderCheck, Reason: "test", FirstLine: true, Birth: born(date)}
	if full != "" {
		p.Names = []watchlist.Name{{Full: full}}
	}
	for _, f := range change {
		f(&p)
	}
	lead, err := d.matcher.Match(d.t.Context(), p)
	if err != nil {
		d.t.Fatal(err)
	}
	return lead
}

func photographed(p *watchlist.Probe) { *p = withFace(*p) }

func (d *desk) want(what string, lead *watchlist.Lead, want string) {
	d.t.Helper()
	if got := strings.TrimSpace(fmt.Sprint(lead.Outcome, " ", summary(lead))); got != want {
		d.t.Errorf("%s: %q, want %q", what, got, want)
	}
}

var (
	givenNames = strings.Fields(`Mamadou Mamadou Mamadou Ibrahima Ibrahima Moussa Ousmane Abdoulaye Aliou Oumar Babacar Samba Demba
		Lamine Idrissa Malick Fatou Aminata Awa Khady Coumba Tafsir Gorgui Birame Ndiouga Waly Ablaye Assane Youssou Daouda`)
	surnames = strings.Fields(`Ndiaye Ndiaye Ndiaye Diop Diop Diallo Diallo Fall Sow Faye Gueye Sarr Cissé Camara Traoré Diouf Mbaye
		Niang Seck Thiam Tandian Kébé Badji Goudiaby Sambou Coly Manga Tendeng Bassène Pouye`)
)

// drawPerson gives a name of the region and a full date of birth.
func drawPerson(r *rand.Rand) (full, date string) {
	full = givenNames[r.IntN(len(givenNames))] + " " + surnames[r.IntN(len(surnames))]
	return full, fmt.Sprintf("%d-%02d-%02d", 1960+r.IntN(45), 1+r.IntN(12), 2+r.IntN(27))
}

// fill adds entries: half with a full date of birth, a third with its year, the rest with none.
func (d *desk) fill(r *rand.Rand, n int) {
	for i := range n {
		full, date := drawPerson(r)
		d.list(full, date[:[]int{10, 10, 10, 4, 4, 0}[i%6]])
	}
}

func TestFusedEvidenceDecides(t *testing.T) {
	d := newDesk(t)
	d.list("Abdourahmane Ismaïla BAH", "1990-03-04")
	d.list("Ibrahima TANDIAN", "1982-06-17")
	d.list("Mamadou DIALLO", "1979-08-23")
	d.list("Lansana KOUROUMA", "1975")
	d.fill(rand.New(rand.NewPCG(1, 1)), 300)

	lead := d.check("Ismaïla Bah", "1965-11-20")
	d.want("a namesake born decades before", lead, "none")
	if lead.Decision.RuledOut != 1 || lead.Decision.TargetFPIR != 0.01 {
		t.Errorf("decision %+v, want one entry ruled out", lead.Decision)
	}
	lead = d.check("Tandian Papa Alioune Ibrahima Khalil", "1982-06-17")
	if len(lead.Candidates) != 1 || lead.Candidates[0].Entry.ID != id(2) || lead.Outcome != watchlist.OutcomeRefer {
		t.Errorf("three more given names and the same date: %q, threshold %v", summary(lead), lead.Decision.Threshold)
	}
	d.want("two more given names and the year", d.check("Sékou Lansana Fodé Kourouma", "1975-02-03"), "refer 4:possible")
	d.want("a twin", d.check("Ousseynou Tandian", "1982-06-17"), "none")

	lead = d.check("Ismaïla Bah", "1965-11-20", func(p *watchlist.Probe) { p.Purpose = watchlist.PurposeSecondLine })
	d.want("the second line's wide list", lead, "none 1:weak")
	if lead.Candidates[0].AboveThreshold {
		t.Error("the namesake is marked as above the threshold")
	}
}

func TestDocumentAndFacePassWhateverThePapersSay(t *testing.T) {
	d := newDesk(t)
	d.list("Anna ERIKSSON", "1974-08-12", func(e *watchlist.Entry) { e.Documents = passport("A01234567", "SEN") })
	shows := func(number string, issuer watchlist.Country) *watchlist.Lead {
		return d.check("Moussa Diop", "1999-02-03", func(p *watchlist.Probe) { p.Documents = passport(number, issuer) })
	}
	d.want("the same number", shows("A01234567", "SEN"), "refer 1:possible")
	d.want("the same number, issuer unknown", shows("A01234567", ""), "refer 1:possible")
	d.want("the same number of another country", shows("A01234567", "NGA"), "none")
	d.want("the next number", shows("A01234568", "SEN"), "none")

	e := d.list("Fatou SOW", "1960-05-06", d.photo(0.91))
	d.want("a close face under other papers", d.check("Moussa Diop", "1999-02-03", photographed), "refer 2:possible")
	d.faces[e.ID] = 0.51
	d.want("a face just beyond the threshold", d.check("Moussa Diop", "1999-02-03", photographed), "refer 2:weak")
}

// lenient is a calibration by which a face at the operating point is one that strangers have as well.
type lenient struct{ fakeCalibration }

func (lenient) LLR(score float64) float64 { return 10*score - 4.5 }

func TestFaceThatStrangersResembleRaisesNoLead(t *testing.T) {
	d := newDesk(t, func(c *Config) { c.Calibration = lenient{c.Calibration.(fakeCalibration)} })
	d.list("Fatou SOW", "", d.photo(0.52))
	lead := d.check("", "", photographed)
	d.want("an LLR of 0.7", lead, "none")
	if lead.Decision.FaceThreshold != 0.55 {
		t.Errorf("face threshold %v, want the score of an LLR of 1", lead.Decision.FaceThreshold)
	}
}

// TestWithheldChangeNeitherOutcomeNorCounts: an entry that the first line must not learn of leaves
// the answer as it is for a traveller who has nothing to do with it.
func TestWithheldChangeNeitherOutcomeNorCounts(t *testing.T) {
	d := newDesk(t)
	d.list("Mamadou DIALLO", "1979-08-23", func(e *watchlist.Entry) { e.Action = watchlist.ActionDiscreetCheck })
	for date, withheld := range map[string]int{"1979-08-23": 1, "": 1, "2001-03-04": 0} {
		lead, other := d.check("Mamadou Diallo", date), d.check("Awa Seck", date)
		if len(lead.Withheld) != withheld {
			t.Errorf("born %q: %d withheld, want %d", date, len(lead.Withheld), withheld)
		}
		lead.Withheld, lead.Stages, other.Withheld, other.Stages = nil, nil, nil, nil
		if diff := cmp.Diff(other, lead); diff != "" {
			t.Errorf("born %q: the first line can tell: %s", date, diff)
		}
	}
}

func TestParentsAndPlaceTellNamesakesApart(t *testing.T) {
	d := newDesk(t)
	for _, x := range []struct{ father, mother, place string }{
		{"Alpha DIALLO", "Kadiatou BARRY", "Labé"},
		{"Boubacar", "Mariama SOW", "Kolda"},
	} {
		d.list("Mamadou DIALLO", "1984", func(e *watchlist.Entry) {
			e.Parents, e.Births[0].Place = watchlist.Parents{Father: x.father, Mother: x.mother}, x.place
		})
	}
	says := func(father, mother, place string) *watchlist.Lead {
		return d.check("Mamadou Diallo", "1984-05-17", readFromDocument, func(p *watchlist.Probe) {
			p.Parents, p.Birth.Place = watchlist.Parents{Father: father, Mother: mother}, place
		})
	}
	d.want("without parents", says("", "", ""), "refer 1:possible 2:possible")
	lead := says("Alfa", "Kadjatou Bary", "LABE (Guinée)")
	d.want("respelt parents", lead, "refer 1:strong")
	if got := codes(lead.Candidates[0]); !strings.Contains(got, "parents_same") || !strings.Contains(got, "birth_place_same") {
		t.Errorf("evidence %q", got)
	}
	d.want("other parents of the same surname", says("Ousmane Diallo", "Awa Barry", ""), "none")
	d.want("an unknown father says nothing", says("inconnu", "", ""), "refer 1:possible 2:possible")
}

func TestEntryMadeToAlertAnyway(t *testing.T) {
	d := newDesk(t)
	common := d.list("Mamadou DIALLO", "")
	impact, err := d.matcher.Impact(t.Context(), watchlist.ImpactQuery{Entry: common.ID, Purpose: watchlist.PurposeTest, Reason: "test"})
	if err != nil {
		t.Fatal(err)
	}
	// Some 6 % bear Mamadou and 4 % Diallo; the traffic is 1000 a day.
	if len(impact.ToAdd) != 3 || impact.NameAlerts < 1 || impact.NameAlerts > 5 {
		t.Errorf("to add %v, %v alerts a day", impact.ToAdd, impact.NameAlerts)
	}
	passes := func() bool { return d.check("Mamadou Diallo", "1984-05-17").Candidates[0].AboveThreshold }
	common.AlertOverride = &watchlist.AlertOverride{ProposedBy: "a", ProposedAt: 1}
	if passes() {
		t.Error("a namesake passes before the approval")
	}
	common.AlertOverride.ApprovedBy, common.AlertOverride.ApprovedAt = "b", 2
	if !passes() {
		t.Error("a namesake does not pass after the approval")
	}
}

// TestFalseAlertBudget: the threshold rises with the list, so that the share of strangers who are
// shown anybody stays at the target, also where names are commoner than any table says.
func TestFalseAlertBudget(t *testing.T) {
	const strangers = 3000
	r := rand.New(rand.NewPCG(2, 2))
	d := newDesk(t)
	last := 0.0
	for _, more := range []int{300, 2700} {
		d.fill(r, more)
		alerts, threshold := 0, 0.0
		for range strangers {
			lead := d.check(drawPerson(r))
			if threshold = lead.Decision.Threshold; lead.Outcome != watchlist.OutcomeNone {
				alerts++
			}
		}
		if rate := float64(alerts) / strangers; rate > 0.015 || rate < 0.002 || threshold <= last {
			t.Errorf("%d entries: %.2f %% of strangers alerted on, threshold %.2f after %.2f", len(d.entries), 100*rate, threshold, last)
		}
		last = threshold
	}
}

// TestThresholdIsTheSameOnAllNodes: it depends on the list, and not on how a node came by it.
func TestThresholdIsTheSameOnAllNodes(t *testing.T) {
	d := newDesk(t)
	d.fill(rand.New(rand.NewPCG(3, 3)), 6000)
	gone := d.list("Mamadou NDIAYE", "1980")
	delete(d.entries, gone.ID)
	if err := d.biographics.Apply([]watchlist.Change{{ID: gone.ID}}, 2); err != nil {
		t.Fatal(err)
	}
	rebuilt := biographic.New()
	err := rebuilt.Rebuild(func(yield func(*watchlist.Entry, error) bool) {
		for _, e := range d.entries { // in any order
			yield(e, nil)
		}
	}, 2)
	if err != nil {
		t.Fatal(err)
	}
	predict := func(x *biographic.Index) *histogram {
		all := func(watchlist.EntryProfile) bool { return true }
		papers, _, _ := predictPapers(x.Makeup(), probeShape{birth: watchlist.BirthByDay}, false, all)
		return papers.alerts(nil)
	}
	if *predict(d.biographics) != *predict(rebuilt) {
		t.Error("a rebuilt index predicts other false alerts")
	}
}

func TestReportedDocumentDecidesTheOutcome(t *testing.T) {
	reports := &fakeReports{list: map[watchlist.ReportID]*watchlist.ReportedDocument{
		"passport": {ID: "passport", Type: "passport", KeepUntil: testNow + 1},
		"card":     {ID: "card", Type: "identity_card", KeepUntil: testNow + 1},
	}}
	d := newDesk(t, func(c *Config) { c.ReportIndex, c.Reports = reports, reports })
	for what, c := range map[string]struct {
		found watchlist.ReportMatch
		want  string
	}{
		"the passport is stolen":        {watchlist.ReportMatch{Report: "passport", Kind: watchlist.ReportSame}, "refer"},
		"a number close to it is":       {watchlist.ReportMatch{Report: "passport", Kind: watchlist.ReportNear}, "need_more"},
		"the holder's identity card is": {watchlist.ReportMatch{Report: "card", Kind: watchlist.ReportSame, Query: 1}, "none"},
	} {
		reports.found = []watchlist.ReportMatch{c.found}
		d.want(what, d.check("Awa Seck", "1990-02-03", func(p *watchlist.Probe) {
			p.Documents, p.Secondary = append(passport("A01234567", "SEN"), passport("2751199004418", "SEN")...), []int{1}
		}), c.want)
	}
}
