package registry

import (
	"encoding/binary"
	"errors"
	"iter"
	"math"
	"slices"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// adjudicationKey orders the records by their last change.
func adjudicationKey(index uint64, place uint32) []byte {
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(make([]byte, 0, 12), index), place)
}

// Adjudication gives what people made of a candidate, or watchlist.ErrNotFound.
func (s *Store) Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
	return read(s, func(v *View) (watchlist.Adjudication, error) { return v.Adjudication(id) })
}

// Adjudication gives what people made of a candidate, or watchlist.ErrNotFound.
func (v *View) Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
	r, ok, err := v.get(bucketAdjudicationIDs, []byte(id))
	if err != nil {
		return watchlist.Adjudication{}, err
	}
	if !ok {
		return watchlist.Adjudication{}, notFound(bucketAdjudications)
	}
	return getAs[watchlist.Adjudication](v, bucketAdjudications, r.Value)
}

// Adjudications lists records in the order of their last change, as the query says.
func (s *Store) Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error) {
	conditions := listConditions(&q)
	return readIndexed(s, slices.Concat(conditions...), func(v *View, lists postings) ([]watchlist.Adjudication, error) {
		if lists == nil || len(conditions) == 0 {
			return v.Adjudications(q)
		}
		return v.selectRecords(q, v.walkListed(q, chooseShortest(conditions, lists)))
	})
}

// Adjudications lists records in the order of their last change, as the query says. It uses no index.
func (v *View) Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error) {
	return v.selectRecords(q, v.walkAll(q))
}

// chooseShortest returns the lists of the condition that the fewest records meet.
func chooseShortest(conditions [][]term, all postings) (shortest [][]posting) {
	fewest := math.MaxInt
	for _, terms := range conditions {
		var lists [][]posting
		count := 0
		for _, t := range terms {
			lists = append(lists, all[t])
			count += len(all[t])
		}
		if count < fewest {
			shortest, fewest = lists, count
		}
	}
	return shortest
}

// walkAll iterates over the keys and sealed values of all records, from beyond a query's place and in its direction.
func (v *View) walkAll(q watchlist.AdjudicationQuery) iter.Seq2[[]byte, []byte] {
	bb, at := v.table(bucketAdjudications), adjudicationKey(q.From.Index, q.From.Place)
	if bb == nil {
		return func(func(key, sealed []byte) bool) {}
	}
	if q.Newest {
		return bb.WalkBackward(at)
	}
	return func(yield func(key, sealed []byte) bool) {
		c := bb.Cursor()
		for k, sealed := c.Seek(at); k != nil; k, sealed = c.Next() {
			if string(k) == string(at) {
				continue // the place itself was seen before
			}
			if !yield(k, sealed) {
				return
			}
		}
	}
}

// walkListed is walkAll for the records in some lists of the index.
func (v *View) walkListed(q watchlist.AdjudicationQuery, lists [][]posting) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, sealed []byte) bool) {
		records := v.table(bucketAdjudications)
		for p := range walkPostings(lists, makePosting(0, adjudicationKey(q.From.Index, q.From.Place)), q.Newest) {
			key := p.key()
			if sealed := records.Get(key); sealed != nil && !yield(key, sealed) {
				return
			}
		}
	}
}

// selectRecords returns those of the candidates that a query asks for.
func (v *View) selectRecords(q watchlist.AdjudicationQuery, candidates iter.Seq2[[]byte, []byte]) (out []watchlist.Adjudication, _ error) {
	if v.table(bucketAdjudications) == nil || q.Limit <= 0 {
		return nil, nil
	}
	for key, sealed := range candidates {
		a, err := openAs[watchlist.Adjudication](v, bucketAdjudications, key, sealed)
		if err != nil {
			return nil, err
		}
		if q.Newest && a.ChangedAt < q.ChangedSince {
			break
		}
		if lifecycle.Admits(q, &a) {
			out = append(out, a)
		}
		if len(out) == q.Limit {
			break
		}
	}
	return out, nil
}

// Undecided reports whether an entry has a record on which people still have to decide.
func (s *Store) Undecided(id watchlist.EntryID) (bool, error) {
	open, err := s.Adjudications(watchlist.AdjudicationQuery{Entry: id, Status: watchlist.VerdictPossible, Limit: 1})
	return len(open) > 0, err
}

// PutAdjudication stores a record at the place that it names, and forgets where it was.
func (t *Tx) PutAdjudication(a watchlist.Adjudication) error {
	if err := t.forgetAdjudication(a.ID); err != nil {
		return err
	}
	key := adjudicationKey(a.Index, a.Place)
	if err := t.put(bucketAdjudicationIDs, []byte(a.ID), key); err != nil {
		return err
	}
	return t.putAs(bucketAdjudications, key, a)
}

func (t *Tx) forgetAdjudication(id watchlist.AdjudicationID) error {
	r, ok, err := t.get(bucketAdjudicationIDs, []byte(id))
	if err != nil || !ok {
		return err
	}
	return t.drop(bucketAdjudications, r.Value)
}

// DropAdjudication deletes a record; there must be one.
func (t *Tx) DropAdjudication(id watchlist.AdjudicationID) error {
	if err := t.forgetAdjudication(id); err != nil {
		return err
	}
	return t.drop(bucketAdjudicationIDs, []byte(id))
}

// SentOn gives the last event of a node's audit log that the cluster has looked at for
// findings, 0 for none.
func (s *Store) SentOn(node watchlist.NodeID) (uint64, error) {
	return read(s, func(v *View) (uint64, error) { return v.SentOn(node) })
}

// SentOn gives the last event of a node's audit log that the cluster has looked at.
func (v *View) SentOn(node watchlist.NodeID) (uint64, error) {
	n, err := getAs[sentOn](v, bucketSentOn, []byte(node))
	err = wait.Ignore(err, watchlist.ErrNotFound)
	return n.Seq, err
}

// PutSentOn stores how far a node's audit log has been looked at.
func (t *Tx) PutSentOn(node watchlist.NodeID, seq uint64) error {
	return t.putAs(bucketSentOn, []byte(node), sentOn{node, seq})
}

type sentOn struct {
	Node watchlist.NodeID `cbor:"1,keyasint"`
	Seq  uint64           `cbor:"2,keyasint"`
}

// Ending returns why the entry or reported document of a record supports no measure at now, or "". An own entry that is neither
// listed nor erased is a provisional one, which only its node can judge.
func (v *View) Ending(record watchlist.AdjudicationID, entry watchlist.EntryID, now int64) (watchlist.Ending, error) {
	if e, err := v.Entry(entry); err == nil {
		return e.Ending(now), nil
	} else if !errors.Is(err, watchlist.ErrNotFound) {
		return "", err
	}
	if r, err := v.Report(watchlist.ReportID(entry)); err == nil {
		return r.Ending(now), nil
	} else if !errors.Is(err, watchlist.ErrNotFound) {
		return "", err
	}
	if entry.Origin() != record.Origin() {
		return watchlist.EndingRemoved, nil
	}
	if erased, err := Erasures.Has(v, string(entry)); !erased {
		return "", err
	}
	return watchlist.EndingErased, nil
}
