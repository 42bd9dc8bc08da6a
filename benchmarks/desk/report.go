package desk

import (
	"fmt"
	"strings"

	"vigie/benchmarks"
)

// Report is what Run measured.
type Report struct {
	Seed uint64 `json:"seed"`
	// Splits is as in Options. Each face, and each person with two photos, takes part once in each.
	Splits int   `json:"splits"`
	Rows   []Row `json:"rows"`
	Speed  Speed `json:"speed"`
}

// series names the program and the set of names of some rows.
type series struct {
	Names   string `json:"names"`
	Release bool   `json:"release,omitempty"`
}

func (s series) String() string {
	if s.Release {
		return s.Names + ", earlier release"
	}
	return s.Names
}

// Row holds the counts of all rounds at one length of the list.
type Row struct {
	series
	Entries int `json:"entries"`
	// Innocent travellers whose outcome was not "none". Those with a photo share StrangerFaces faces.
	Innocent          Count `json:"innocent"`
	InnocentWithPhoto Count `json:"innocent_with_photo"`
	StrangerFaces     int   `json:"stranger_faces"`
	// Listed persons who were referred with their own papers and no photo, by what their entry has.
	FullDate Count `json:"full_date"`
	Year     Count `json:"year"`
	NoBirth  Count `json:"no_birth"`
	// Listed persons who were referred with a photo on both sides, by whose papers they showed.
	Photo       Count `json:"photo"`
	FalsePapers Count `json:"false_papers"`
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

// interval is the 95 % interval of the rate if it rests on so many independent trials.
func (c Count) interval(trials int) [2]float64 {
	low, high := benchmarks.WilsonInterval(c.rate(), trials)
	return [2]float64{low, high}
}

func (c Count) cell(trials int) string {
	within := c.interval(trials)
	return fmt.Sprintf("%.1f (%.1f–%.1f) %d/%d", 100*c.rate(), 100*within[0], 100*within[1], c.N, c.Of)
}

// persons gives the number of different persons behind a count over all splits.
func (r *Report) persons(count int) int { return count / max(1, r.Splits) }

// Goals judges each bound by the worst row that it holds for.
func (r *Report) Goals() []benchmarks.Goal {
	usual := func(row Row) bool { return row.Names != namesConcentrated }
	concentrated := func(row Row) bool { return !usual(row) }
	short := func(row Row) bool { return usual(row) && row.Entries <= 2000 }
	long := func(row Row) bool { return usual(row) && row.Entries > 2000 }
	innocent := func(row Row) (Count, int) { return row.Innocent, row.Innocent.Of }
	withPhoto := func(row Row) (Count, int) { return row.InnocentWithPhoto, r.persons(row.StrangerFaces) }
	fullDate := func(row Row) (Count, int) { return row.FullDate, row.FullDate.Of }
	year := func(row Row) (Count, int) { return row.Year, row.Year.Of }
	photo := func(row Row) (Count, int) { return row.Photo, r.persons(row.Photo.Of) }
	atMost := func(what string, want float64) benchmarks.Goal {
		return benchmarks.Goal{What: what, Want: want, AtMost: true, Unit: benchmarks.Share}
	}
	atLeast := func(what string, want float64) benchmarks.Goal {
		return benchmarks.Goal{What: what, Want: want, Unit: benchmarks.Share}
	}
	slower := func(what string, now, release float64) benchmarks.Goal {
		return benchmarks.Goal{What: "time of a search by papers over the earlier release, " + what, Want: 1.5, AtMost: true}.Judge(now / release)
	}
	return []benchmarks.Goal{
		r.judge(atMost("innocents alerted on, by papers", 0.012), usual, innocent),
		r.judge(atMost("innocents alerted on, with a photo too", 0.012), usual, withPhoto),
		r.judge(atMost("innocents alerted on, concentrated names, by papers", 0.02), concentrated, innocent),
		r.judge(atMost("innocents alerted on, concentrated names, with a photo too", 0.02), concentrated, withPhoto),
		r.judge(atLeast("found, entry with a full date, up to 2,000 entries", 0.98), short, fullDate),
		r.judge(atLeast("found, entry with a full date, 20,000 entries", 0.95), long, fullDate),
		r.judge(atLeast("found, entry with a year, up to 2,000 entries", 0.90), short, year),
		r.judge(atLeast("found, entry with a year, 20,000 entries", 0.90), long, year),
		r.judge(atLeast("found, photo on both sides", 0.96), usual, photo),
		r.judgeFalsePapers(atMost("under false papers, points fewer found than by the earlier release", 0.04)),
		slower("p50", r.Speed.Now.P50, r.Speed.Release.P50),
		slower("p99", r.Speed.Now.P99, r.Speed.Release.P99),
	}
}

// judge fills a goal with the worst of this program's rows that keep accepts.
func (r *Report) judge(g benchmarks.Goal, keep func(Row) bool, pick func(Row) (Count, int)) benchmarks.Goal {
	for _, row := range r.Rows {
		count, trials := pick(row)
		if row.Release || !keep(row) || g.Value != nil && (count.rate() > *g.Value) != g.AtMost {
			continue
		}
		g = g.Judge(count.rate())
		g.Interval, g.Rests = new(count.interval(trials)), fmt.Sprintf("%d of %d; %s, %d entries", count.N, count.Of, row.series, row.Entries)
	}
	return g
}

// judgeFalsePapers fills a goal with the largest loss against the earlier release on the same list.
func (r *Report) judgeFalsePapers(g benchmarks.Goal) benchmarks.Goal {
	for _, before := range r.Rows {
		for _, now := range r.Rows {
			if !before.Release || now.Release || now.Names != before.Names || now.Entries != before.Entries {
				continue
			}
			if loss := before.FalsePapers.rate() - now.FalsePapers.rate(); g.Value == nil || loss > *g.Value {
				g = g.Judge(loss)
				g.Rests = fmt.Sprintf("%d against %d of %d; %d entries", now.FalsePapers.N, before.FalsePapers.N, now.FalsePapers.Of, now.Entries)
			}
		}
	}
	return g
}

// Markdown gives the tables with their method.
func (r *Report) Markdown() string {
	var b strings.Builder
	b.WriteString("Per cent, the 95 % interval, and the counts.\n\n")
	b.WriteString("| names | entries | innocents alerted on, by papers | with a photo too |\n|---|---|---|---|\n")
	for _, row := range r.Rows {
		fmt.Fprintf(&b, "| %s | %d | %s | %s |\n", row.series, row.Entries,
			row.Innocent.cell(row.Innocent.Of), row.InnocentWithPhoto.cell(r.persons(row.StrangerFaces)))
	}
	b.WriteString("\n| names | entries | found: entry has a full date | a year | no date | photo on both sides | under false papers |\n")
	b.WriteString("|---|---|---|---|---|---|---|\n")
	for _, row := range r.Rows {
		fmt.Fprintf(&b, "| %s | %d |", row.series, row.Entries)
		for _, c := range []Count{row.FullDate, row.Year, row.NoBirth} {
			fmt.Fprintf(&b, " %s |", c.cell(c.Of))
		}
		mated := r.persons(row.Photo.Of)
		fmt.Fprintf(&b, " %s | %s |\n", row.Photo.cell(mated), row.FalsePapers.cell(mated))
	}
	s := r.Speed
	fmt.Fprintf(&b, "\nA search by papers among %d entries takes %.1f ms (p50) and %.1f ms (p99); ", s.Entries, s.Now.P50, s.Now.P99)
	fmt.Fprintf(&b, "the earlier release takes %.1f and %.1f ms. ", s.Release.P50, s.Release.P99)
	fmt.Fprintf(&b, "Each got the same %d searches, by turns, with a supervisor's key. Seed %d, %d rounds.\n", s.Now.Count, r.Seed, 4*r.Splits)
	return b.String()
}
