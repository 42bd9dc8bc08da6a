package desk

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"vigie/matcher/eval"
)

// Report is what Run measured.
type Report struct {
	Seed uint64 `json:"seed"`
	// Splits is as in Options. Each face, and each person with two photos, takes part once in each.
	Splits int   `json:"splits"`
	Rounds int   `json:"rounds"`
	Rows   []Row `json:"rows"`
}

// series names the set of names of some rows, and match.target_fpir if it is not the shipped one.
type series struct {
	Names  string  `json:"names"`
	Target float64 `json:"target_fpir,omitempty"`
}

func (s series) String() string {
	if s.Target > 0 {
		return fmt.Sprintf("%s, target %g", s.Names, s.Target)
	}
	return s.Names
}

// Row holds the counts of all rounds at one length of the list.
type Row struct {
	series
	Entries int `json:"entries"`
	// Innocent travellers who were asked something, and who were referred in the end. Those with a photo from the
	// start share StrangerFaces faces.
	Asked             Count `json:"asked"`
	Innocent          Count `json:"innocent"`
	InnocentWithPhoto Count `json:"innocent_with_photo"`
	StrangerFaces     int   `json:"stranger_faces"`
	// Unsettled are those of Innocent who were referred only for want of an answer. LeftOpen were neither cleared nor referred.
	Unsettled Count `json:"unsettled"`
	LeftOpen  Count `json:"left_open"`
	// Listed persons who came with their own papers and were referred in the end, by what their entry has besides the
	// name. Those of NoBirth have nothing else, or a passport that half of them have renewed.
	FullDate  Count `json:"full_date"`
	Year      Count `json:"year"`
	ByPhoto   Count `json:"by_photo"`
	ByParents Count `json:"by_parents"`
	NoBirth   Count `json:"no_birth"`
	// Listed persons who were referred with a photo on both sides, by whose papers they showed.
	Photo       Count `json:"photo"`
	FalsePapers Count `json:"false_papers"`
	// Flagged are the indistinct entries. Of the persons of the others, PassedUnflagged got "none" at once with a new
	// passport in the listed name. Hidden were referred by that passport, and not with their face and parents too.
	Flagged         Count `json:"flagged"`
	PassedUnflagged Count `json:"passed_unflagged"`
	Hidden          Count `json:"hidden"`
	// Cases are counted on the usual lists only.
	Cases [len(hardCases)]CaseCount `json:"cases,omitzero"`
	// Plain counts the listed persons with the listed full date, and the listed name as it is or mistyped.
	Plain [len(plainCases)]CaseCount `json:"plain,omitzero"`
}

// isUsual reports whether the row is of a list that the hard cases are sent to.
func (r *Row) isUsual() bool {
	return r.Entries == usualSize && r.Target == 0 && (r.Names == namesOfficials || r.Names == namesUnfitted)
}

// countFor gives the count of the listed persons whose entries are of the same kind.
func (r *Row) countFor(p listedPerson) *Count {
	switch {
	case p.listedBirth.Day != 0:
		return &r.FullDate
	case p.listedBirth.Year != 0:
		return &r.Year
	case p.byPhoto:
		return &r.ByPhoto
	case p.hasParents:
		return &r.ByParents
	}
	return &r.NoBirth
}

// Count is a number of travellers among a total.
type Count struct {
	N  int `json:"n"`
	Of int `json:"of"`
}

func (c *Count) add(counts bool) {
	if c.Of++; counts {
		c.N++
	}
}

func (c Count) rate() float64 { return float64(c.N) / float64(max(1, c.Of)) }

// cell gives the rate with its 95 % interval, which rests on so many independent trials.
func (c Count) cell(trials int) string {
	if c.Of == 0 {
		return "not measured"
	}
	low, high := eval.WilsonInterval(c.rate(), trials)
	return fmt.Sprintf("%.1f (%.1f–%.1f) %d/%d", 100*c.rate(), 100*low, 100*high, c.N, c.Of)
}

// persons gives the number of different persons behind a count over all splits.
func (r *Report) persons(count int) int { return count / max(1, r.Splits) }

// tables gives the counts of all rows. Without byPapers it leaves out the tables that do not depend on the face encoder.
func (r *Report) tables(byPapers bool) string {
	var b eval.Page
	table := func(headings []string, cells func(Row) []string) {
		b.WriteString("\n")
		b.Head(append([]string{"names", "entries"}, headings...)...)
		for _, row := range r.Rows {
			b.Row(row.series, row.Entries, strings.Join(cells(row), " | "))
		}
	}
	each := func(c Count) string { return c.cell(c.Of) }
	byFace := func(c Count) string { return c.cell(r.persons(c.Of)) }
	plain := func(c Count) string { return fmt.Sprintf("%d/%d", c.N, c.Of) }
	b.WriteString("Per cent, the 95 % interval, and the counts.\n")
	table([]string{
		"innocents asked", "referred in the end", "of these, unsettled", "left open", "referred, with a photo from the start",
	}, func(row Row) []string {
		withPhoto := row.InnocentWithPhoto.cell(r.persons(row.StrangerFaces))
		return []string{each(row.Asked), each(row.Innocent), strconv.Itoa(row.Unsettled.N), plain(row.LeftOpen), withPhoto}
	})
	if byPapers {
		table([]string{"found: entry has a name and a full date", "a year", "parents", "at most a passport"}, func(row Row) []string {
			return []string{each(row.FullDate), each(row.Year), each(row.ByParents), each(row.NoBirth)}
		})
		table([]string{"found: " + plainCases[0].traveller, plainCases[1].traveller, plainCases[2].traveller}, func(row Row) []string {
			return []string{each(row.Plain[0].Ended), each(row.Plain[1].Ended), each(row.Plain[2].Ended)}
		})
	}
	table([]string{
		"found: entry has a name and a photo", "with a photo from the start", "under false papers",
		"entries flagged, %", "passed unflagged", "hidden",
	}, func(row Row) []string {
		flagged := fmt.Sprintf("%.1f", 100*row.Flagged.rate())
		return []string{byFace(row.ByPhoto), byFace(row.Photo), byFace(row.FalsePapers), flagged, plain(row.PassedUnflagged), plain(row.Hidden)}
	})
	return b.String()
}

// formatCases returns the table of the hard cases, with two columns for each list that they were sent to.
func (r *Report) formatCases() string {
	rows := slices.DeleteFunc(slices.Clone(r.Rows), func(row Row) bool { return !row.isUsual() })
	if len(rows) == 0 {
		return ""
	}
	var b eval.Page
	headings := []string{fmt.Sprintf("traveller, at %d entries", usualSize), "end"}
	for _, row := range rows {
		headings = append(headings, row.series.String(), "asked, %")
	}
	b.Head(headings...)
	for i, c := range hardCases {
		cells := []any{c.traveller, c.end.name}
		for _, row := range rows {
			count := row.Cases[i]
			cells = append(cells, count.Ended.cell(count.Ended.Of), fmt.Sprintf("%.0f", 100*count.Asked.rate()))
		}
		b.Row(cells...)
	}
	return "\n" + b.String()
}

// Markdown gives the tables.
func (r *Report) Markdown() string {
	return r.tables(true) + r.formatCases() + fmt.Sprintf("\nSeed %d, %d rounds.\n", r.Seed, r.Rounds)
}
