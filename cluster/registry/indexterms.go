package registry

import (
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// A term names one list of the index.
type term struct {
	kind  termKind
	value string
}

type termKind uint8

const (
	// These list adjudications, in the order of their changes.
	byAccount termKind = iota
	byPost
	byEdgePost
	byEntry
	byStatus
	byTicket
	unfinished
	needsAttention
	// These list clearances, hit reports and arrests, by time.
	allClearances
	clearingReports
	stoppingReports
	standingArrests
	// This lists the hit reports to each country, by the raft index of their arrival.
	receivedReports
	// This lists the partners' reports on each entry, by the time of their arrival.
	reportsOnEntry
)

func (t term) isOfDesk() bool { return t.kind <= byEdgePost }

// A line puts one record into one list.
type line struct {
	term    term
	posting posting
}

func indexedBuckets() []bucket {
	return []bucket{bucketAdjudications, Clearances.bucket, HitReports.bucket, Arrests.bucket}
}

// describe returns the lines of a record of one of indexedBuckets.
func (v *View) describe(b bucket, r Record) (lines []line, _ error) {
	add := func(order int64, terms ...term) {
		p := makePosting(uint64(order), r.Key)
		for _, t := range terms {
			lines = append(lines, line{t, p})
		}
	}
	switch b {
	case bucketAdjudications:
		a, err := decodeAs[watchlist.Adjudication](b, r)
		if err != nil {
			return nil, err
		}
		add(0, listRecordTerms(&a)...)
		return lines, nil
	case Clearances.bucket:
		c, err := decodeAs[watchlist.Clearance](b, r)
		add(c.At, term{kind: allClearances})
		return lines, err
	case HitReports.bucket:
		h, err := decodeAs[watchlist.HitReport](b, r)
		if h.ID.Origin() != h.Entry.Origin() {
			add(int64(h.Index), term{receivedReports, string(h.To)})
			add(h.CreatedAt, term{reportsOnEntry, string(h.Entry)})
		}
		if h.ClearedUntil != 0 {
			add(h.At, term{kind: clearingReports})
		}
		if lifecycle.MayBeStopped(&h) {
			add(h.CreatedAt, term{kind: stoppingReports})
		}
		return lines, err
	}
	arrest, err := decodeAs[watchlist.Arrest](b, r)
	if err != nil {
		return nil, err
	}
	isStanding, err := v.isStanding(&arrest)
	if isStanding {
		add(arrest.At, term{kind: standingArrests})
	}
	return lines, err
}

func listRecordTerms(a *watchlist.Adjudication) []term {
	e := &a.Encounter
	edgePost, _ := watchlist.SplitAccount(e.By)
	terms := listDeskTerms(watchlist.Desk{Account: e.By, Post: e.Post, EdgePost: edgePost})
	terms = append(terms, term{byStatus, string(a.Status)}, term{byTicket, a.Ticket()}, term{byEntry, string(e.Entry)})
	if a.EntryID() != e.Entry {
		terms = append(terms, term{byEntry, string(a.EntryID())})
	}
	if !lifecycle.IsFinished(a) {
		terms = append(terms, term{kind: unfinished})
	}
	if lifecycle.FindAttention(a, 0) != "" { // Time only ends a call for attention.
		terms = append(terms, term{kind: needsAttention})
	}
	return terms
}

func listDeskTerms(d watchlist.Desk) (terms []term) {
	if d.Account != "" {
		terms = append(terms, term{byAccount, d.Account})
	}
	if d.Post != "" {
		terms = append(terms, term{byPost, watchlist.OfficeKey(d.Post)})
	}
	if d.EdgePost != "" {
		terms = append(terms, term{byEdgePost, d.EdgePost})
	}
	return terms
}

// listConditions returns the terms of each condition of a query. A record that meets the condition stands under one of them.
func listConditions(q *watchlist.AdjudicationQuery) (conditions [][]term) {
	add := func(isAsked bool, terms ...term) {
		if isAsked {
			conditions = append(conditions, terms)
		}
	}
	add(q.By != "", term{byAccount, q.By})
	add(q.Post != "", term{byPost, watchlist.OfficeKey(q.Post)})
	add(q.Desk != watchlist.Desk{}, listDeskTerms(q.Desk)...)
	add(q.Entry != "", term{byEntry, string(q.Entry)})
	add(q.Status != "", term{byStatus, string(q.Status)})
	add(q.Ticket != "", term{byTicket, q.Ticket})
	add(q.Unfinished, term{kind: unfinished})
	hasLimits := q.Limits != watchlist.CustodyLimits{}
	add(q.AttentionAt != 0 && !hasLimits, term{kind: needsAttention})
	add(q.AttentionAt != 0 && hasLimits, term{kind: needsAttention}, term{kind: unfinished})
	return conditions
}
