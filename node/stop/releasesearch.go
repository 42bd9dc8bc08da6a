package stop

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"
	"golang.org/x/sync/singleflight"

	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// releaseSearchTimeout bounds one search, with the fetching of the traveller's papers from another node.
const releaseSearchTimeout = 30 * time.Second

// searchPatience is how long a reader of a record waits for its search.
const searchPatience = 3 * time.Second

// postSearchTimeout is how long an edge post has to search before its home does without the papers, in milliseconds.
const postSearchTimeout int64 = 15_000

// ReleaseSearcher searches a traveller again once he is held or his release is due, and after each change of the list until he has left.
// What it finds goes through the audit log and the outbox, so it works alike with and without a link. It is safe for concurrent use.
type ReleaseSearcher struct {
	Records   *LocalRecords
	Referrals *Referrals
	Audit     audit.Appender
	// Post is written into the audit event of a stop that names none.
	Post         string
	Match        func(context.Context, watchlist.Probe) (*watchlist.Lead, error)
	ListWarrants func(person watchlist.EntryID) []watchlist.EntryID
	WaitIndex    func(context.Context, uint64) error

	running singleflight.Group
	// searchedWith holds, by the id of a stop, the searchBasis with which this node last searched it.
	searchedWith sync.Map
}

// SearchIfDue searches the traveller of a record if that is due, and then reads the record anew. It waits only a moment: until the
// search is done, the record's order says that it is under way.
func (r *ReleaseSearcher) SearchIfDue(ctx context.Context, a *watchlist.Adjudication) {
	if _, isDue := r.readIfDue(*a); !isDue {
		return
	}
	id := a.ID
	done := r.running.DoChan(string(a.StopID()), func() (any, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), releaseSearchTimeout)
		defer cancel()
		if err := r.searchStop(ctx, id); err != nil {
			r.Records.Log.Warn("a held person's papers could not be searched again; it is tried again", "record", string(id), "error", err)
		}
		return nil, nil
	})
	select {
	case <-done:
	case <-ctx.Done():
	case <-time.After(searchPatience):
	}
	if fresh, err := r.Records.Adjudication(id); err == nil {
		*a = fresh
	}
}

// searchBasis holds all whose change calls for another search of a stop.
type searchBasis struct {
	// entryWrites and provisionalAt change when an entry is added or changed.
	entryWrites   uint64
	provisionalAt int64
	// corrections counts those of the traveller's identity.
	corrections        int
	isGroundInQuestion bool
}

func (r *ReleaseSearcher) readBasis(stop lifecycle.Stop) searchBasis {
	now := r.Records.Now().UnixMilli()
	basis := searchBasis{
		entryWrites:        r.Records.Registry.CountEntryWrites(),
		isGroundInQuestion: stop.Has(func(a *watchlist.Adjudication) bool { return lifecycle.IsGroundInQuestion(a, now) }),
	}
	for _, p := range r.Records.Provisional() {
		basis.provisionalAt = max(basis.provisionalAt, p.WrittenAt)
	}
	for _, l := range stop {
		basis.corrections += watchlist.Count(l.Record.Steps, func(step watchlist.VerdictStep) bool { return step.Corrected })
	}
	return basis
}

// readIfDue returns the refreshed stop of a record, and whether its traveller must be searched now.
func (r *ReleaseSearcher) readIfDue(a watchlist.Adjudication) (stop lifecycle.Stop, isDue bool) {
	now := r.Records.Now().UnixMilli()
	if a.Stop.ID == "" || (len(a.Siblings) == 0 && !lifecycle.IsWatched(&a, now) && !lifecycle.AwaitsSearch(&a)) {
		return nil, false
	}
	stop = r.Records.ReadStop(&a)
	if stop.Has(lifecycle.AwaitsSearch) {
		return stop, r.Records.DecidesAlone()
	}
	if !stop.Has(func(x *watchlist.Adjudication) bool { return lifecycle.IsSearchedAgain(x, now) }) {
		r.searchedWith.Delete(a.Stop.ID)
		return stop, false
	}
	basis, _ := r.searchedWith.Load(a.Stop.ID)
	return stop, basis != r.readBasis(stop) && r.Records.DecidesAlone()
}

func (r *ReleaseSearcher) searchStop(ctx context.Context, id watchlist.AdjudicationID) error {
	a, err := r.Records.Adjudication(id)
	if err != nil {
		return err
	}
	stop, isDue := r.readIfDue(a)
	if !isDue {
		return nil
	}
	basis := r.readBasis(stop)
	// The indexes follow the registry by a moment.
	index, _, _ := r.Records.Registry.Position()
	if err := r.WaitIndex(ctx, index); err != nil {
		return err
	}
	papers, photos, err := r.readTraveller(ctx, stop[0].Record)
	if err != nil || (len(papers) == 0 && r.isLeftToPost(stop)) {
		return err
	}
	stamp := r.Records.Stamp()
	event := &watchlist.AuditEvent{
		Kind: watchlist.AuditSearch, Operation: watchlist.SearchAgainOperation, Principal: string(stamp.Node), Role: watchlist.RoleNode,
		Post: cmp.Or(a.Encounter.Post, r.Post), Subject: "adjudication:" + string(id), Purpose: watchlist.PurposeBorderCheck,
		Reason: "the traveller of the stop " + a.Ticket() + " is searched again before a handover or a release",
		Index:  stamp.AppliedIndex, StateHash: stamp.StateHash, Outcome: "ok",
	}
	found, err := r.findOtherWarrants(stop)
	if err != nil {
		return err
	}
	if _, err := r.findLeads(ctx, event, stop, makeProbes(stop.ListIdentities()), found); err != nil {
		return err
	}
	dropEvidence(found) // So far, listed identities were compared and not the traveller.
	probes := makeProbes(papers)
	hasSearched, err := r.findLeads(ctx, event, stop, probes, found)
	if err != nil {
		return err
	}
	if err := r.findLeadsByFace(ctx, event, stop, probes, photos, found); err != nil {
		// No release waits for the face engine. The papers' result counts, and the next look tries again.
		r.Records.Log.Warn("a held person's photo could not be searched again; it is tried again", "record", string(id), "error", err)
		basis = searchBasis{corrections: -1}
	}
	// An alert may have come back during the search, and its old lead with it.
	present := r.Records.ReadStop(new(a))
	maps.DeleteFunc(found, func(_ watchlist.EntryID, x foundLead) bool {
		return x.Entry != nil && !present.LacksLead(x.Entry, x.CarriedBy...)
	})
	events := r.referFound(*event, present, found)
	if stop.Has(lifecycle.AwaitsSearch) {
		// The search counts as done only once all its leads are stored.
		last := &events[len(events)-1]
		done := &watchlist.ReleaseSearch{At: r.Records.Now().UnixMilli(), LacksPapers: !hasSearched}
		last.Findings = append(last.Findings, watchlist.Finding{Encounter: a.Encounter, Search: done, Basis: &watchlist.Basis{}})
	}
	for _, event := range events {
		if _, err := r.Audit.Append(ctx, event); err != nil {
			return err
		}
	}
	r.searchedWith.Store(a.Stop.ID, basis)
	return nil
}

// readTraveller returns the papers as the officer sent them and as they were corrected, and the present photos, as far as this node
// can get them.
func (r *ReleaseSearcher) readTraveller(
	ctx context.Context, a *watchlist.Adjudication,
) (papers []*watchlist.Entry, photos []watchlist.Photo, _ error) {
	attachment, _, err := r.Referrals.Attachment(ctx, a)
	if err != nil || attachment == nil {
		return nil, nil, err
	}
	papers = append(papers, lifecycle.DescribeTraveller(&attachment.Traveller))
	if attachment.Correction != nil {
		papers = append(papers, lifecycle.DescribeTraveller(new(attachment.Current())))
	}
	for _, p := range attachment.Current().Photos {
		photos = append(photos, watchlist.Photo{Bytes: p.Image, Source: p.Source})
	}
	return papers, photos, nil
}

// isLeftToPost reports whether a home that lacks the papers still waits for the edge post, which may have them.
func (r *ReleaseSearcher) isLeftToPost(stop lifecycle.Stop) bool {
	return stop.Has(func(a *watchlist.Adjudication) bool {
		post, _ := watchlist.SplitAccount(a.Encounter.By)
		return post != "" && r.Records.Now().UnixMilli() < max(a.ChangedAt, a.EndedAt)+postSearchTimeout
	})
}

// foundLead is a candidate or, if its Entry is nil, a reported document.
type foundLead struct {
	watchlist.Candidate
	document watchlist.DocumentFinding
}

type candidateSet = map[watchlist.EntryID]foundLead

func dropEvidence(found candidateSet) {
	for id, x := range found {
		x.Evidence = nil
		found[id] = x
	}
}

func (x foundLead) makeEncounter(search watchlist.Encounter) (watchlist.Encounter, watchlist.Action) {
	if x.Entry == nil {
		return MakeDocumentEncounter(search, x.document), watchlist.ActionSeizeDocument
	}
	e := MakeEncounter(search, x.Candidate)
	e.Discreet = x.Entry.Minor(search.At) // The first line is shown no minor.
	return e, x.Entry.Action
}

// findOtherWarrants returns the warrants that the stop lacks for its listed persons. Each is as strong as the lead that it follows.
func (r *ReleaseSearcher) findOtherWarrants(stop lifecycle.Stop) (candidateSet, error) {
	found := candidateSet{}
	for _, l := range stop.SortByAge().ListPursued() {
		search := &l.Record.Encounter
		for _, id := range r.ListWarrants(l.FindPerson()) {
			e, err := r.Records.Registry.Entry(id)
			if errors.Is(err, watchlist.ErrNotFound) {
				continue
			}
			if err != nil {
				return nil, err
			}
			if e.Matchable(r.Records.Now().UnixMilli()) && l.ExtendsTo(e) && stop.LacksLead(e) && len(found) < MaxOtherLeads {
				x := watchlist.Candidate{Entry: e, Band: search.Band, CarriedBy: search.Kinds(), Unsettled: search.IsUnsettled()}
				found[id] = foundLead{Candidate: x}
			}
		}
	}
	return found, nil
}

// findLeads runs each probe, and adds to found the candidates that the stop lacks. hasSearched is false if none could be searched.
func (r *ReleaseSearcher) findLeads(
	ctx context.Context, event *watchlist.AuditEvent, stop lifecycle.Stop, probes []watchlist.Probe, found candidateSet,
) (hasSearched bool, _ error) {
	for _, probe := range probes {
		probe.Purpose, probe.Reason, probe.Limit = event.Purpose, event.Reason, MaxOtherLeads
		lead, err := r.Match(ctx, probe)
		if _, isUnfit := errors.AsType[watchlist.ValidationError](err); isUnfit {
			continue // The officer sent nothing that is a name.
		}
		if err != nil {
			return false, err
		}
		hasSearched = true
		event.Index, event.StateHash = lead.Stamp.AppliedIndex, lead.Stamp.StateHash
		event.Query, event.Models = lead.Query, lead.Models
		for _, cleared := range lead.Suppressed {
			if x, isFound := found[cleared]; isFound && !stop.IsConfirmedAs(x.Entry) {
				delete(found, cleared)
			}
		}
		for _, x := range lead.Candidates {
			if isNewLead(stop, x, lead.Candidates) && len(found) < MaxOtherLeads {
				found[x.Entry.ID] = foundLead{Candidate: x}
			}
		}
		for _, d := range lead.Documents {
			if stop.LacksReport(d) && len(found) < MaxOtherLeads {
				found[watchlist.EntryID(d.Report.ID)] = foundLead{document: d}
			}
		}
	}
	return hasSearched, nil
}

// findLeadsByFace searches the traveller's photos with the last of his papers, as the desk would. A photo that can't be used is no error.
func (r *ReleaseSearcher) findLeadsByFace(
	ctx context.Context, event *watchlist.AuditEvent, stop lifecycle.Stop, papers []watchlist.Probe, photos []watchlist.Photo,
	found candidateSet,
) error {
	if len(photos) == 0 {
		return nil
	}
	probe := watchlist.Last(papers)
	probe.Photos = photos
	_, err := r.findLeads(ctx, event, stop, []watchlist.Probe{probe}, found)
	if _, isRefused := errors.AsType[*watchlist.FaceError](err); isRefused || errors.Is(err, watchlist.ErrFaceSearchOff) {
		return nil
	}
	return err
}

// isNewLead reports whether one of a search's candidates must join a stop. A link counts here only from another new lead. Whether a
// lead of the stop extends to a linked warrant is for findOtherWarrants to say, since that link may be the very thing in doubt.
func isNewLead(stop lifecycle.Stop, x watchlist.Candidate, all []watchlist.Candidate) bool {
	isNewSource := func(other watchlist.Candidate) bool {
		isKnown := stop.Has(func(a *watchlist.Adjudication) bool { return a.EntryID() == other.Entry.ID })
		return !isKnown && !other.ByLink && other.Entry.PersonID() == x.Entry.PersonID()
	}
	if x.ByLink && !slices.ContainsFunc(all, isNewSource) {
		return false
	}
	return (x.AboveThreshold || stop.IsConfirmedAs(x.Entry)) && stop.LacksLead(x.Entry, x.CarriedBy...)
}

func makeProbes(identities []*watchlist.Entry) (probes []watchlist.Probe) {
	for _, e := range identities {
		probes = append(probes, makeProbesOf(e)...)
	}
	return probes
}

// makeProbesOf returns a probe for each document of an identity, and for each of its names with each of its births.
func makeProbesOf(e *watchlist.Entry) (probes []watchlist.Probe) {
	for _, d := range e.Documents {
		probes = append(probes, watchlist.Probe{Documents: []watchlist.Document{{Type: d.Type, Number: d.Number, Issuer: d.Issuer}}})
	}
	births := e.Births
	if len(births) == 0 {
		births = []watchlist.Birth{{}}
	}
	for _, name := range e.Names {
		if name.Kind == watchlist.NameWeak || strings.TrimSpace(name.Full) == "" {
			continue
		}
		for _, birth := range births {
			probe := watchlist.Probe{Names: []watchlist.Name{name}, Birth: birth, Sex: e.Sex, Parents: e.Parents}
			if len(e.Nationalities) == 1 {
				probe.Nationality = e.Nationalities[0]
			}
			probe.Documents = e.Documents
			probes = append(probes, probe)
		}
	}
	return probes
}

// referFound returns the audit events of a search: one for each candidate, with the finding that makes it a lead of the stop.
// A search without a candidate has one event too.
func (r *ReleaseSearcher) referFound(searched watchlist.AuditEvent, stop lifecycle.Stop, found candidateSet) []watchlist.AuditEvent {
	if len(found) == 0 {
		return []watchlist.AuditEvent{searched}
	}
	var events []watchlist.AuditEvent
	a := stop[0].Record
	for _, id := range slices.Sorted(maps.Keys(found)) {
		event, search := searched, a.Encounter
		event.Query = r.deriveQuery(stop, id)
		search.Query, search.At, search.Node = event.Query, r.Records.Now().UnixMilli(), r.Records.Stamp().Node
		e, action := found[id].makeEncounter(search)
		if found[id].Entry == nil {
			event.Reports = []watchlist.ReportID{watchlist.ReportID(id)}
		} else {
			event.Entries = []watchlist.EntryID{id}
		}
		step := &watchlist.VerdictStep{
			ID: string(search.Query), Verdict: watchlist.VerdictPossible, By: string(search.Node), Role: watchlist.RoleNode,
			Post: search.Post, At: search.At, Kept: true,
		}
		basis := &watchlist.Basis{InForce: true, Action: action}
		event.Findings = []watchlist.Finding{{Encounter: e, Step: step, Basis: basis, SameAs: a.ID, IsOtherLead: true}}
		events = append(events, event)
	}
	return events
}

// deriveQuery returns the id of the search that opens a stop's next lead on an entry. A post and its home may both search, and each
// may know other leads. The id follows from the stop and the entry alone, so that both open the same record.
func (r *ReleaseSearcher) deriveQuery(stop lifecycle.Stop, entry watchlist.EntryID) watchlist.QueryID {
	stopID := stop[0].Record.Stop.ID
	for earlier := 0; ; earlier++ {
		query := watchlist.QueryID(uuid.NewSHA1(uuid.NameSpaceOID, fmt.Append(nil, stopID, earlier, []watchlist.EntryID{entry})).String())
		known, err := r.Records.Adjudication(watchlist.NewAdjudicationID(r.Records.Country, query, entry))
		isEarlierLead := stop.Has(func(a *watchlist.Adjudication) bool { return a.Encounter.Query == query })
		wasSplitOff := err == nil && known.StopID() != stopID
		if !isEarlierLead && !wasSplitOff {
			return query
		}
	}
}
