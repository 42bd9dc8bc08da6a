package stop

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

// sources names the state of everything that the local records follow from. Entries end by their date, so the time is part of it.
type sources struct {
	index, backlog, copies uint64
	second                 int64
}

type recordSet = map[watchlist.AdjudicationID]*watchlist.Adjudication

// rebuild derives the local records again if any of their sources has changed. The caller holds mu.
func (v *LocalRecords) rebuild() error {
	// The backlog is read first: a finding leaves it only once the stored records have it.
	findings, backlogVersion := v.Backlog.list()
	copies, copiesVersion := v.Copies.list()
	isCutOff := !v.IsEdgePost() && !v.Stamp().Connected
	if !isCutOff {
		v.expiries = expiryFinder{}
	}
	if len(findings)+len(copies.Records) == 0 && !isCutOff {
		v.local, v.builtFrom = nil, sources{}
		return nil
	}
	index, _, _ := v.Registry.Position()
	now := v.Now()
	from := sources{index: index, backlog: backlogVersion, copies: copiesVersion, second: now.Unix()}
	if from == v.builtFrom {
		return nil
	}
	records, err := v.readCopies(&copies)
	if err != nil {
		return err
	}
	if isCutOff {
		expired, err := v.expiries.findExpired(v.Registry, index, now.UnixMilli())
		if err != nil {
			return err
		}
		for _, a := range expired {
			records[a.ID] = &a
		}
	}
	// On a connected member, a discreet alert or a skipped lead is replicated within a second, and is shown then.
	showsAll := v.IsEdgePost() || isCutOff
	for i := range findings {
		if f := &findings[i]; showsAll || f.Basis != nil {
			if err := v.applyFinding(records, f); err != nil {
				return err
			}
		}
	}
	if err := v.refreshAll(records, now.UnixMilli()); err != nil {
		return err
	}
	v.placeAll(records, index, now)
	v.local, v.builtFrom = records, from
	return nil
}

// readCopies returns the home's copies, each marked as older or newer than this post's list.
func (v *LocalRecords) readCopies(copies *copiesFile) (recordSet, error) {
	records := recordSet{}
	if len(copies.Records) == 0 {
		return records, nil
	}
	list, err := v.readListPlace()
	for _, a := range copies.Records {
		written := lifecycle.HomePlace{Epoch: copies.Epoch, Index: a.Index}
		if a.Index == 0 {
			written.Epoch = unknownEpoch
		}
		lifecycle.NoteCopy(&a, written, list)
		records[a.ID] = &a
	}
	linkStops(records)
	return records, err
}

// linkStops names the other copies of a stop in each. The home does not send a record again for a new sibling alone.
func linkStops(records recordSet) {
	stops := map[watchlist.QueryID][]watchlist.AdjudicationID{}
	for id, a := range records {
		if a.Stop.ID != "" {
			stops[a.Stop.ID] = append(stops[a.Stop.ID], id)
		}
	}
	for _, ids := range stops {
		slices.Sort(ids)
		for _, id := range ids {
			a := records[id]
			for _, other := range ids {
				if other != id && !slices.Contains(a.Siblings, other) {
					a.Siblings = append(slices.Clip(a.Siblings), other)
				}
			}
		}
	}
}

// unknownEpoch is that of no feed.
const unknownEpoch = math.MaxUint64

// readListPlace returns how far an edge post has taken over its home's feed, which is the only one that it follows.
func (v *LocalRecords) readListPlace() (place lifecycle.ListPlace, _ error) {
	feeds, err := registry.ReceivedFeeds.List(v.Registry)
	i := slices.IndexFunc(feeds, func(r registry.Received) bool { return r.Origin == v.Country && len(r.Ratchet) > 0 })
	if err != nil || i < 0 {
		return place, err
	}
	ratchet, err := feed.DecodeRatchet(feeds[i].Ratchet)
	head, _ := ratchet.HeadCheckpoint()
	place.Epoch, place.Index, place.EndsUntil = ratchet.Epoch, ratchet.Index, head.Index
	return place, err
}

// applyFinding adds a finding of the outbox to its record, as of the time at which it was made.
func (v *LocalRecords) applyFinding(records recordSet, f *watchlist.Finding) error {
	id := watchlist.NewAdjudicationID(v.Country, f.Encounter.Query, f.Encounter.Entry)
	a, isNew := records[id], false
	if a == nil {
		stored, err := v.Registry.Adjudication(id)
		isNew = errors.Is(err, watchlist.ErrNotFound)
		if isNew {
			stored, err = v.openRecord(id, &f.Encounter, records)
		}
		if err != nil {
			return err
		}
		a = &stored
	}
	if !isNew && lifecycle.Knows(a, f) {
		return nil
	}
	at := max(findTime(f), a.ChangedAt)
	stop, err := v.readStop(records, a, at, f.SameAs)
	if err != nil {
		return err
	}
	if f.Basis != nil {
		stop.TakeInOrder(f, at)
	} else if f.Step != nil {
		// The verdict takes effect only in the cluster. Until then it shows that somebody waits, or has been let go.
		step := *f.Step
		step.Late = step.Late || step.Verdict == watchlist.VerdictConfirmed
		a.Steps = slices.Clone(a.Steps)
		a.Take(step, at)
	}
	for _, l := range stop {
		// A later verdict or measure on any record of the stop must not overtake this one.
		l.Record.Local.Unsent = l.Record.Local.Unsent || l.Record == a || f.Basis != nil
		if l.Record == a || l.IsNews() {
			l.Record.ChangedAt = max(at, l.Record.ChangedAt)
		}
	}
	return nil
}

func findTime(f *watchlist.Finding) int64 {
	switch {
	case f.Step != nil:
		return f.Step.At
	case f.Measure != nil:
		return f.Measure.At
	case f.Search != nil:
		return f.Search.At
	}
	return f.Encounter.At
}

// refreshAll brings the records up to date with this node's list, and with the other records of their stops.
func (v *LocalRecords) refreshAll(records recordSet, now int64) error {
	for _, id := range slices.Collect(maps.Keys(records)) {
		if !lifecycle.IsWatched(records[id], now) {
			continue
		}
		stop, err := v.readStop(records, records[id], now, "")
		if err != nil {
			return err
		}
		stop.Refresh(now)
	}
	return nil
}

// readStop returns the stop of a record, and puts all its records into the set, since their orders depend on the local ones.
func (v *LocalRecords) readStop(
	records recordSet, a *watchlist.Adjudication, now int64, sameAs watchlist.AdjudicationID,
) (lifecycle.Stop, error) {
	read := func(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
		if local := records[id]; local != nil {
			return *local, nil
		}
		return v.Registry.Adjudication(id)
	}
	readAlert := func(a *watchlist.Adjudication, now int64) (lifecycle.Alert, error) {
		alert, err := NewLocalList(v.LocalConfig).Alert(a, now)
		if err != nil || !lifecycle.IsHeld(a) {
			return alert, err
		}
		alert.Holds = overlayHolds(alert.Holds, lifecycle.FindPersonOf(a), records)
		return alert, nil
	}
	stop, err := lifecycle.ReadStop(a, lifecycle.Source{Record: read, Alert: readAlert}, now, sameAs)
	if err != nil {
		return nil, err
	}
	stop.UseCurrentRules()
	for _, l := range stop {
		records[l.Record.ID] = l.Record
	}
	return stop, nil
}

// placeAll gives each record that has changed a new place, so that whoever follows the queue hears of it. The others stay as they were.
func (v *LocalRecords) placeAll(records recordSet, index uint64, now time.Time) {
	byAge := func(a, b *watchlist.Adjudication) int {
		return cmp.Or(cmp.Compare(a.ChangedAt, b.ChangedAt), cmp.Compare(a.ID, b.ID))
	}
	for _, a := range slices.SortedFunc(maps.Values(records), byAge) {
		old := v.local[a.ID]
		isReplicatedSince := old != nil && !a.Local.IsCopy && a.Index > old.Index
		if old != nil && lifecycle.Summarise(old) == lifecycle.Summarise(a) && !isReplicatedSince {
			a.Index, a.Place, a.ChangedAt = old.Index, old.Place, old.ChangedAt
			a.EndedAt, a.DecidedAt, a.VoidedAt = old.EndedAt, old.DecidedAt, old.VoidedAt
			continue
		}
		if old != nil {
			a.ChangedAt = max(now.UnixMilli(), old.ChangedAt+1)
		}
		if !a.Local.IsCopy {
			index = max(index, a.Index) // The record may have been replicated while this rebuild ran.
		}
		a.Index, a.Place = index, v.places.takePlace(now)
	}
}
