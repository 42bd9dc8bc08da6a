package registry

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/level10"
	"vigie/watchlist/stop/lifecycle"
)

// redating moves stamps of a false future back to the true time.
type redating struct {
	tx  *Tx
	now int64
	// moved tells that the record at hand has changed.
	moved bool
	ends  []Due
	err   error
}

// Redate moves the stamps after now that decide anything back to now, and ends all sessions and join tokens. A term that began at such
// a stamp keeps its length. Dates that people have entered in the list, and the steps of a history, stay as they are. It returns the
// lines to add to the expiry queue, in the same order on every node. Times are in milliseconds.
func (t *Tx) Redate(now, idemWindow int64) ([]Due, error) {
	r := &redating{tx: t, now: now}
	r.redateList()
	r.redateAccess()
	r.redateDecisions()
	r.redatePosts()
	redateBucket(r, bucketIdem, func(x *Idem) int64 { r.moveBack(&x.At); return x.At + idemWindow })
	slices.SortFunc(r.ends, func(a, b Due) int { return cmp.Or(cmp.Compare(a.Bucket, b.Bucket), bytes.Compare(a.Key, b.Key)) })
	return r.ends, errors.Join(r.err, t.dropWithPrefix(Sessions.bucket, nil), t.dropWithPrefix(Tokens.bucket, nil))
}

func (r *redating) moveBack(stamps ...*int64) {
	for _, at := range stamps {
		if *at > r.now {
			*at, r.moved = r.now, true
		}
	}
}

// moveTerm moves an end back as far as its start. An end of 0 means never, and stays.
func (r *redating) moveTerm(start, end *int64) {
	if *start > r.now && *end > *start {
		*end -= *start - r.now
	}
	r.moveBack(start)
}

// redateBucket stores the records in which change has moved a stamp. change returns when the record is to be deleted, or 0.
func redateBucket[T any](r *redating, b bucket, change func(*T) (end int64)) {
	var changed []Record
	for record, err := range r.tx.scan(b, nil) {
		var end int64
		if r.moved = false; err == nil {
			record.Value, err = again(record.Value, func(x *T) error { end = change(x); return nil })
		}
		if err != nil {
			r.err = errors.Join(r.err, err)
			return
		}
		if !r.moved {
			continue
		}
		if changed = append(changed, record); end > 0 {
			r.ends = append(r.ends, Due{At: end, Bucket: b.name, Key: record.Key})
		}
	}
	for _, record := range changed {
		r.err = cmp.Or(r.err, r.tx.put(b, record.Key, record.Value))
	}
}

func (r *redating) redateList() {
	redateBucket(r, bucketEntries, func(x *watchlist.Entry) int64 { r.moveBack(&x.CreatedAt, &x.UpdatedAt); return 0 })
	redateBucket(r, bucketReports, func(x *watchlist.ReportedDocument) int64 { r.moveBack(&x.CreatedAt, &x.UpdatedAt); return 0 })
	redateBucket(r, Erasures.bucket, func(x *watchlist.Erasure) int64 { r.moveBack(&x.At); return 0 })
	redateBucket(r, bucketFeedTrims, func(x *FeedTrim) int64 { r.moveBack(&x.At); return 0 })
	redateBucket(r, Batches.bucket, func(x *watchlist.Batch) int64 {
		r.moveTerm(&x.UpdatedAt, &x.UndoUntil)
		r.moveBack(&x.CreatedAt)
		return x.UndoUntil
	})
	redateBucket(r, ReceivedFeeds.bucket, func(x *Received) int64 {
		r.moveBack(&x.HeardAt, &x.Quarantine.At, &x.LastQuarantine.At)
		if x.Heads != nil {
			r.moveBack(&x.Heads.At)
		}
		if x.VerifiedAt > r.now {
			x.VerifiedAt, x.Due, r.moved = 0, 0, true // The list's age is unknown until its owner signs again.
		}
		return 0
	})
}

func (r *redating) redateAccess() {
	keepAfter := func(end int64) int64 {
		if end == 0 {
			return 0
		}
		return end + watchlist.KeepAccount
	}
	redateBucket(r, Users.bucket, func(x *watchlist.User) int64 {
		r.moveBack(&x.CreatedAt, &x.ProvedAt, &x.DisabledAt, &x.StopLiftedAt, &x.LastSignInAt)
		return keepAfter(x.DisabledAt)
	})
	redateBucket(r, APIKeys.bucket, func(x *watchlist.APIKey) int64 {
		r.moveTerm(&x.CreatedAt, &x.ExpiresAt)
		r.moveBack(&x.RevokedAt)
		return keepAfter(cmp.Or(x.RevokedAt, x.ExpiresAt))
	})
}

func (r *redating) redateDecisions() {
	redateBucket(r, Arrests.bucket, func(x *watchlist.Arrest) int64 { r.moveBack(&x.At); return 0 })
	redateBucket(r, Holds.bucket, func(x *watchlist.Hold) int64 { r.moveBack(&x.Since, &x.HandedOverAt); return 0 })
	redateBucket(r, RuledOut.bucket, func(x *lifecycle.RuledOut) int64 { r.moveBack(&x.At); return 0 })
	redateBucket(r, Clearances.bucket, func(x *watchlist.Clearance) int64 { r.moveTerm(&x.At, &x.Until); return x.Until })
	redateBucket(r, Journal.bucket, func(x *watchlist.Decision) int64 { r.moveBack(&x.At); return x.At + watchlist.KeepJournal })
	redateBucket(r, Cases.bucket, func(x *watchlist.Case) int64 {
		r.moveTerm(&x.KnownAt, &x.Due)
		r.moveBack(&x.MetAt, &x.ClosedAt, &x.ChangedAt)
		return x.KeepUntil()
	})
	redateBucket(r, bucketAdjudications, func(x *watchlist.Adjudication) int64 {
		if r.moveBack(&x.OpenedAt, &x.ChangedAt, &x.DecidedAt, &x.EndedAt, &x.VoidedAt, &x.NoticeAt, &x.ConflictAt); r.moved {
			// The queue names these records by their id, which is not their key.
			r.ends = append(r.ends, Due{At: x.KeepUntil(), Bucket: DueAdjudication, Key: []byte(x.ID)})
			if x.Compared != nil {
				r.ends = append(r.ends, Due{At: level10.KeepComparedUntil(x), Bucket: DueAdjudication, Key: []byte(x.ID)})
			}
		}
		return 0
	})
}

// redatePosts lets an open invitation end in time.
func (r *redating) redatePosts() {
	posts, err := r.tx.EdgePosts()
	r.err = errors.Join(r.err, err)
	for _, p := range posts {
		if next := p.Successor; next != nil && next.AddedAt > r.now {
			r.moveTerm(&next.AddedAt, &next.EndsAt)
			r.err = cmp.Or(r.err, r.tx.PutEdgePost(p))
		}
		if p.RemovedAt == 0 && p.AddedAt > r.now {
			r.moveTerm(&p.AddedAt, &p.EndsAt)
			r.moveBack(&p.JoinedAt)
			r.err = cmp.Or(r.err, r.tx.PutEdgePost(p))
		}
	}
}
