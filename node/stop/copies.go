package stop

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The routes on which a member says what it holds of hits, and takes a copy.
const (
	pathVersions = "/v1/attachment/versions"
	pathCopy     = "/v1/attachment/copy"
)

const (
	// versionsPerRequest bounds the files that a member may have to read for one answer.
	versionsPerRequest = 64
	// copyRest is like sweepRest. It is shorter, because evidence is at risk meanwhile.
	copyRest = 30
	// copyTimeout is the time for one part of an attachment on a poor link.
	copyTimeout = 5 * time.Minute
	// compareEvery is how often the members are asked again about the copies that they have confirmed.
	compareEvery = 24 * time.Hour
)

type versions map[watchlist.AdjudicationID]version

// replicator copies the attachments of hits to the voters, and notes in their records that they exist.
type replicator struct {
	*Referrals
	// confirmed holds the versions of this node's files that each member has, or does not need.
	confirmed map[watchlist.NodeID]versions
}

func (s *Referrals) runCopies(ctx context.Context) {
	r := &replicator{Referrals: s}
	var members []watchlist.Member
	var comparedAt, nextLossCheck time.Time
	for pause := sweepEvery; wait.Beat(ctx, pause); {
		if !s.makesCopies() {
			continue
		}
		begin, others := time.Now(), s.Others()
		isSame := slices.EqualFunc(members, others, func(a, b watchlist.Member) bool { return a.ID == b.ID && a.Role == b.Role })
		if !isSame || time.Since(comparedAt) > compareEvery {
			members, comparedAt, nextLossCheck = others, begin, begin
			r.confirmed = map[watchlist.NodeID]versions{}
		}
		own, err := r.noteHits(ctx)
		pause = min(max(sweepEvery, copyRest*time.Since(begin)), failurePause)
		err = errors.Join(err, r.copyToAll(ctx, own))
		if s.Leads() && !begin.Before(nextLossCheck) {
			nextLossCheck = begin.Add(time.Hour)
			err = errors.Join(err, s.reportLosses(ctx))
		}
		if err != nil && ctx.Err() == nil {
			pause = max(pause, 5*sweepEvery)
			s.Log.Warn("the traveller of a hit is not on every voter yet; it is tried again", "error", err)
		}
	}
}

func (s *Referrals) makesCopies() bool {
	return !s.IsEdgePost() && s.IsLoaded() && s.Stamp().Connected
}

// readHit returns a record's stop if its attachment is evidence now, and otherwise nil.
func (s *Referrals) readHit(id watchlist.AdjudicationID) (stop, error) {
	record, err := s.Records.Adjudication(id)
	if err != nil {
		return nil, wait.Ignore(err, watchlist.ErrNotFound)
	}
	st, err := s.readStop(&record)
	if err != nil || !st.isHit() {
		return nil, err
	}
	if keeps, err := s.keepsAttachment(st); err != nil || !keeps {
		return nil, err
	}
	return st, nil
}

// noteHits returns what this node holds of hits, and has their records say so.
func (r *replicator) noteHits(ctx context.Context) (versions, error) {
	own := versions{}
	var errs []error
	for _, f := range r.Store.list() {
		if !f.hit {
			errs = append(errs, r.noteWaiting(ctx, f.record))
			continue
		}
		st, errStop := r.readHit(f.record)
		held, errFile := r.Store.readVersion(f.record)
		errs = append(errs, errStop, errFile)
		if st == nil || held == (version{}) {
			continue
		}
		own[f.record] = held
		for _, a := range st {
			// The hit of another search may be split from this stop, and then rightly has no file.
			if !(stop{a}).isHit() || WasAttached(a) || a.Local.Unsent || a.Encounter.Query != st[0].Encounter.Query || len(a.Steps) == 0 {
				continue
			}
			if err := r.noteAttached(ctx, a); err != nil {
				return own, err
			}
		}
	}
	return own, errors.Join(errs...)
}

// noteWaiting has the record of a waiting traveller say that his papers were attached, so that their loss does not read as their absence.
func (r *replicator) noteWaiting(ctx context.Context, id watchlist.AdjudicationID) error {
	a, err := r.Replicated.Adjudication(id)
	if errors.Is(err, watchlist.ErrNotFound) { // Its verdict may still be in an outbox.
		return nil
	}
	if err != nil || a.Status != watchlist.VerdictPossible || len(a.Steps) == 0 || wasEverAttached(&a) {
		return err
	}
	return r.noteAttached(ctx, &a)
}

func (r *replicator) noteAttached(ctx context.Context, a *watchlist.Adjudication) error {
	note := command.Recheck{Records: []watchlist.AdjudicationID{a.ID}, AttachedSteps: len(a.Steps)}
	if _, err := r.Propose(ctx, command.New(replica.NodeActor, note)); err != nil {
		return err
	}
	r.Log.Info("a record notes that its traveller is attached")
	return nil
}

// copyToAll brings the members that answer up to date, side by side. Every voter keeps a copy. Beside a lone voter, one nonvoter does.
func (r *replicator) copyToAll(ctx context.Context, own versions) error {
	others := r.Others()
	hasVoter := slices.ContainsFunc(others, func(m watchlist.Member) bool { return m.Role == watchlist.NodeVoter })
	errs := make([]error, len(others))
	var sending sync.WaitGroup
	for i, m := range others {
		confirmed := watchlist.GetOrMake(r.confirmed, m.ID, func() versions { return versions{} })
		maps.DeleteFunc(confirmed, func(id watchlist.AdjudicationID, v version) bool { return own[id] != v })
		if isKeeper := m.Role == watchlist.NodeVoter || (!hasVoter && i == 0); r.Reachable(m.ID) {
			sending.Go(func() { errs[i] = r.copyTo(ctx, m.ID, isKeeper, own, confirmed) })
		}
	}
	sending.Wait()
	return errors.Join(errs...)
}

// copyTo sends a member what it lacks, and adds that to confirmed. A member that is no keeper only gets the rest of what it has.
func (r *replicator) copyTo(ctx context.Context, member watchlist.NodeID, isKeeper bool, own, confirmed versions) error {
	due := slices.DeleteFunc(slices.Collect(maps.Keys(own)), func(id watchlist.AdjudicationID) bool { return confirmed[id] == own[id] })
	for ids := range slices.Chunk(due, versionsPerRequest) {
		theirs, err := r.askVersions(ctx, member, ids)
		if err != nil {
			return err
		}
		for id, held := range theirs {
			if held != own[id] && (isKeeper || held != (version{})) {
				if err := r.sendParts(ctx, member, id, held); err != nil {
					return err
				}
			}
			confirmed[id] = own[id]
		}
	}
	return nil
}

func (r *replicator) sendParts(ctx context.Context, member watchlist.NodeID, id watchlist.AdjudicationID, theirs version) error {
	a, err := r.Store.get(id)
	if err != nil {
		return err
	}
	send := func(part watchlist.Attachment) error {
		ctx, cancel := context.WithTimeout(ctx, copyTimeout)
		defer cancel()
		part.Record, part.By, part.At = a.Record, a.By, a.At
		return transport.Post(ctx, r.Net.Client(), member, pathCopy, part, nil)
	}
	// The correction goes first, because a member that has the officer's part asks nobody for more.
	if findCorrectedAt(a) > theirs.CorrectedAt {
		err = send(watchlist.Attachment{Correction: a.Correction})
	}
	if err == nil && !theirs.HasTraveller && !a.Traveller.IsZero() {
		err = send(watchlist.Attachment{Traveller: a.Traveller})
	}
	return err
}

func (s *Referrals) askVersions(ctx context.Context, member watchlist.NodeID, ids []watchlist.AdjudicationID) (theirs versions, _ error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	err := transport.Post(ctx, s.Net.Client(), member, pathVersions, ids, &theirs)
	return theirs, err
}

// listVersions answers askVersions. It leaves out a record that has no file here, unless this node too knows it as a hit.
func (s *Referrals) listVersions(_ context.Context, ids []watchlist.AdjudicationID) (versions, error) {
	out := versions{}
	for _, id := range ids {
		st, errStop := s.readHit(id)
		held, errFile := s.Store.readVersion(id)
		if err := errors.Join(errStop, errFile); err != nil {
			return nil, err
		}
		if st != nil || held != (version{}) {
			out[id] = held
		}
	}
	return out, nil
}

func (s *Referrals) takeCopy(_ context.Context, a watchlist.Attachment) (struct{}, error) {
	if !watchlist.EntryID(a.Record).Valid() {
		return struct{}{}, watchlist.ErrNotFound
	}
	return struct{}{}, errors.Join(s.Store.put(&a), s.Store.markHit(a.Record, true))
}

// storeCorrection stores a correction, and passes it on at once to the members that hold a copy, so that none shows the old data.
func (s *Referrals) storeCorrection(ctx context.Context, a *watchlist.Attachment) error {
	if err := s.Store.put(a); err != nil || !s.makesCopies() {
		return err
	}
	held, err := s.Store.readVersion(a.Record)
	ctx, cancel := context.WithTimeout(ctx, cutOffTimeout)
	defer cancel()
	r := &replicator{Referrals: s, confirmed: map[watchlist.NodeID]versions{}}
	_ = r.copyToAll(ctx, versions{a.Record: held}) // runCopies tries again.
	return err
}
