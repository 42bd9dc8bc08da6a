package faces

import (
	"context"
	"slices"
	"strings"

	"vigie/matcher/eval"
	"vigie/matcher/eval/conditions"
	"vigie/models"
	"vigie/models/calibrate"
	"vigie/watchlist"
)

// Measure searches the unseen press photos under a shipped calibration. That calibration has seen the West Africans, so
// they are searched under one that is fitted in the same way without those who travel.
func (c *Cohort) Measure(ctx context.Context, shipped *models.Calibration) (*Report, error) {
	press := c.filter(Photo.isUnseenPress)
	row, err := c.measureRow(ctx, shipped, press, press, "", "")
	if err != nil {
		return nil, err
	}
	row.Name = "press photos"
	r := &Report{Calibration: shipped.Version(), Rows: []Row{row}, Cues: map[string]Count{}}
	for _, p := range press {
		r.Picked.add(p.Picked)
	}
	r.ClosestTenth, err = c.countClosestTenth(ctx, shipped, press)
	if err != nil {
		return nil, err
	}
	for _, p := range c.Photos {
		clean, count := p.Samples[""], r.Cues[p.Group]
		count.add(clean.Reference == nil || clean.Probe.Quality.Cue() != "")
		r.Cues[p.Group] = count
	}
	disjoint, err := c.fitWithout(shipped.Model(), func(p Photo) bool { return p.isUnseenPress() || p.isTraveller() })
	if err != nil {
		return nil, err
	}
	listed := c.filter(func(p Photo) bool { return p.Group == calibrate.DefaultAnchor })
	for _, pair := range listPairsOfConditions() {
		row, err := c.measureRow(ctx, disjoint, listed, c.filter(Photo.isTraveller), pair[0], pair[1])
		if err != nil {
			return nil, err
		}
		r.Rows = append(r.Rows, row)
	}
	return r, nil
}

// listPairsOfConditions gives the conditions of the listed photo and of the traveller's for each row.
func listPairsOfConditions() [][2]conditions.Condition {
	pairs := [][2]conditions.Condition{{"", ""}}
	for _, c := range conditions.OfTraveller {
		pairs = append(pairs, [2]conditions.Condition{"", c}, [2]conditions.Condition{c, c})
	}
	for _, c := range conditions.OfReference {
		pairs = append(pairs, [2]conditions.Condition{c, ""})
	}
	return pairs
}

// measureRow sends each traveller as an innocent, with his own entry off the list, and as a listed person if he has two photos.
func (c *Cohort) measureRow(
	ctx context.Context, cal *models.Calibration, listed, travellers []Photo, reference, probe conditions.Condition,
) (Row, error) {
	l, err := newList(cal, listed, reference)
	if err != nil {
		return Row{}, err
	}
	defer l.gallery.Close()
	row := Row{Name: nameRow(reference, probe), Entries: len(l.entries)}
	for _, p := range travellers {
		if !p.IsLast {
			continue
		}
		row.Enrolled.add(l.entries[p.entryID()] != nil)
		referred, err := c.refersInnocent(ctx, l, p, probe)
		if err != nil {
			return row, err
		}
		row.Innocents.add(referred)
		if !p.isMated() {
			continue
		}
		lead, err := visit{l, p.Samples[probe], func(watchlist.EntryID) bool { return false }}.search(ctx)
		if err != nil {
			return row, err
		}
		row.Found.add(slices.ContainsFunc(lead.Candidates, func(c watchlist.Candidate) bool { return c.Entry.ID == p.entryID() }))
		row.Silent.add(lead.Outcome == watchlist.OutcomeNone && len(lead.Cues) == 0)
	}
	return row, nil
}

// refersInnocent searches a person on a list without him.
func (c *Cohort) refersInnocent(ctx context.Context, l *list, p Photo, condition conditions.Condition) (bool, error) {
	isOwn := func(id watchlist.EntryID) bool {
		return id == p.entryID() || c.Same[[2]string{p.Person, strings.TrimPrefix(string(id), entryPrefix)}]
	}
	lead, err := visit{l, p.Samples[condition], isOwn}.search(ctx)
	return err == nil && lead.Outcome == watchlist.OutcomeRefer, err
}

// halvings is how often the list is divided anew for countClosestTenth, since one half gives few false alerts.
const halvings = 4

// countClosestTenth counts the false alerts that fall on the tenth of the photos that lie closest to the list. One half
// of the list chooses that tenth, and the other is searched.
func (c *Cohort) countClosestTenth(ctx context.Context, cal *models.Calibration, photos []Photo) (count Count, err error) {
	photos = slices.DeleteFunc(slices.Clone(photos), func(p Photo) bool { return p.Samples[""].Reference == nil })
	for bit := range halvings {
		var halves []*list
		for _, half := range eval.GroupBy(photos, func(p Photo) uint64 { return hashOf(p.Person) >> (32 + bit) & 1 }) {
			l, err := newList(cal, half, "")
			if err != nil {
				return count, err
			}
			defer l.gallery.Close()
			halves = append(halves, l)
		}
		closeness, err := halves[0].measureCloseness(ctx, photos)
		if err != nil {
			return count, err
		}
		limit := slices.Sorted(slices.Values(closeness))[len(photos)*9/10]
		for i, p := range photos {
			referred, err := c.refersInnocent(ctx, halves[1], p, "")
			if err != nil {
				return count, err
			}
			if referred {
				count.add(closeness[i] >= limit)
			}
		}
	}
	return count, nil
}

// measureCloseness gives the sum of each photo's ten best scores against other persons of the list.
func (l *list) measureCloseness(ctx context.Context, photos []Photo) ([]float64, error) {
	sums := make([]float64, len(photos))
	for i, p := range photos {
		query := watchlist.FaceQuery{Template: p.Samples[""].Probe.Template[:l.calibration.Dim()], Model: l.calibration.Model(), K: 10}
		matches, _, err := l.gallery.Search(ctx, query, func(id watchlist.EntryID) bool { return id != p.entryID() })
		if err != nil {
			return nil, err
		}
		for _, m := range matches {
			sums[i] += m.Score
		}
	}
	return sums, nil
}
