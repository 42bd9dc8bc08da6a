package registry

import (
	"errors"

	"vigie/watchlist"
)

// LeapEffect says what a leap of the cluster's time has done to a record.
type LeapEffect string

// The effects of a leap. A hidden record has ended only by the wrong time, and a dated one was written during the leap.
const (
	LeapErasedEntry  LeapEffect = "erased_entry"
	LeapErasedReport LeapEffect = "erased_report"
	LeapDroppedCopy  LeapEffect = "dropped_copy"
	LeapHiddenEntry  LeapEffect = "hidden_entry"
	LeapHiddenReport LeapEffect = "hidden_report"
	LeapDatedEntry   LeapEffect = "dated_entry"
	LeapDatedReport  LeapEffect = "dated_report"
	LeapEndedHit     LeapEffect = "ended_hit"
)

// ListLeapEffects returns the ids of the records that the cluster's time has affected by being later than now, in Unix milliseconds.
func (s *Store) ListLeapEffects(now int64) (map[LeapEffect][]string, error) {
	return read(s, func(v *View) (map[LeapEffect][]string, error) { return v.listLeapEffects(now) })
}

func (v *View) listLeapEffects(now int64) (map[LeapEffect][]string, error) {
	leapt, clockErr := v.Clock()
	setup, setupErr := Cluster.Get(v)
	_, isPost, homeErr := v.get(bucketEdge, Home.key)
	isOwn := func(id string) bool { return !isPost && watchlist.EntryID(id).Origin() == setup.Origin.Country }
	endedEarly := func(end int64) bool { return now < end && end <= leapt }
	out := map[LeapEffect][]string{}
	add := func(effect LeapEffect, id string, applies bool) {
		if applies {
			out[effect] = append(out[effect], id)
		}
	}
	return out, errors.Join(clockErr, setupErr, homeErr,
		visitBucket(v, Erasures.bucket, func(x watchlist.Erasure) {
			add(LeapErasedEntry, x.Record, x.At > now && !isPost && !x.Report)
			add(LeapErasedReport, x.Record, x.At > now && !isPost && x.Report)
			add(LeapDroppedCopy, x.Record, x.At > now && isPost)
		}),
		visitBucket(v, bucketReceivedRecords, func(list []ReceivedRecord) {
			for _, x := range list {
				add(LeapDroppedCopy, x.ID, !isPost && x.Bytes == 0 && x.Revoked == 0 && endedEarly(x.Expires))
			}
		}),
		visitBucket(v, bucketEntries, func(x watchlist.Entry) {
			add(LeapHiddenEntry, string(x.ID), x.Status == watchlist.StatusActive && endedEarly(x.ExpiresAt))
			add(LeapDatedEntry, string(x.ID), x.UpdatedAt > now && !x.Ended(now) && isOwn(string(x.ID)))
		}),
		visitBucket(v, bucketReports, func(x watchlist.ReportedDocument) {
			add(LeapHiddenReport, string(x.ID), !x.Withdrawn && endedEarly(x.KeepUntil))
			add(LeapDatedReport, string(x.ID), x.UpdatedAt > now && !x.Ended(now) && isOwn(string(x.ID)))
		}),
		visitBucket(v, bucketAdjudications, func(x watchlist.Adjudication) { add(LeapEndedHit, string(x.ID), x.EndedAt > now) }),
	)
}

func visitBucket[T any](v *View, b bucket, visit func(T)) error {
	for x, err := range scanAs[T](v, b, nil, nil) {
		if err != nil {
			return err
		}
		visit(x)
	}
	return nil
}
