package api

import (
	"cmp"
	"context"
	"encoding/hex"
	"slices"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
)

// ListAudit reads this node's audit log, oldest first unless the newest are asked for.
func (s *service) ListAudit(_ context.Context, req gen.ListAuditRequestObject) (gen.ListAuditResponseObject, error) {
	if req.Params.Newest || req.Params.Entry != "" {
		return s.listNewestEvents(req.Params.Cursor, req.Params.Limit, watchlist.EntryID(req.Params.Entry))
	}
	cur, err := parseCursor(req.Params.Cursor, "audit")
	if err != nil {
		return nil, err
	}
	from := uint64(1)
	if cur.After != "" {
		last, err := strconv.ParseUint(cur.After, 10, 64)
		if err != nil {
			return nil, fail("cursor_invalid")
		}
		from = last + 1
	}
	limit := cmp.Or(req.Params.Limit, defaultPage)
	events, err := s.deps.AuditReader.Read(from, limit)
	if err != nil {
		return nil, err
	}
	out := gen.ListAudit200JSONResponse{Items: mapAll(events, auditOut)}
	if len(events) == limit {
		out.Next = cur.next(strconv.FormatUint(events[len(events)-1].Seq, 10))
	}
	return out, nil
}

const (
	// auditStride is how many events are read at once on the way back, auditReach how
	// many for one page when those about one entry are looked for.
	auditStride = 1000
	auditReach  = 50 * auditStride
)

// listNewestEvents returns a page that ends with the last event, or before the cursor. With an entry it returns only events about
// that entry.
func (s *service) listNewestEvents(after string, limit int, about watchlist.EntryID) (gen.ListAuditResponseObject, error) {
	cur, err := parseCursor(after, "audit", "newest", string(about))
	if err != nil {
		return nil, err
	}
	next := s.deps.AuditReader.Count() + 1 // the event before it comes next
	if cur.After != "" {
		n, err := strconv.ParseUint(cur.After, 10, 64)
		if err != nil || n == 0 {
			return nil, fail("cursor_invalid")
		}
		next = min(next, n)
	}
	limit = cmp.Or(limit, defaultPage)
	out := gen.ListAudit200JSONResponse{Items: []gen.AuditEvent{}}
	stop := next - min(next, auditReach)
	for next > 1 && next > stop && len(out.Items) < limit {
		stride := limit
		if about != "" {
			stride = auditStride
		}
		from := next - min(next-1, uint64(stride))
		events, err := s.deps.AuditReader.Read(from, int(next-from))
		if err != nil {
			return nil, err
		}
		// What was dropped for its age is passed over: then nothing comes before.
		events = slices.DeleteFunc(events, func(e watchlist.AuditEvent) bool { return e.Seq >= next })
		begins := len(events) == 0 || events[0].Seq != from
		for len(events) > 0 && len(out.Items) < limit {
			e := events[len(events)-1]
			events, next = events[:len(events)-1], e.Seq
			if about == "" || slices.Contains(e.Entries, about) {
				out.Items = append(out.Items, auditOut(e))
			}
		}
		if begins && len(events) == 0 {
			next = 1
		}
	}
	if next > 1 {
		out.Next = cur.next(strconv.FormatUint(next, 10))
	}
	return out, nil
}

// VerifyAudit checks the whole audit log of this node.
func (s *service) VerifyAudit(context.Context, gen.VerifyAuditRequestObject) (gen.VerifyAuditResponseObject, error) {
	if !s.verifying.TryLock() {
		return nil, fail("overloaded")
	}
	defer s.verifying.Unlock()
	p, err := s.deps.AuditReader.Verify()
	if err != nil {
		return nil, err
	}
	out := gen.VerifyAudit200JSONResponse{Intact: p.Damage == "", Events: int64(p.Events), Head: p.Head, Remembered: int64(p.Remembered), Damage: p.Damage}
	out.LastAt = optionalTime(p.LastTime)
	return out, nil
}

func auditOut(e watchlist.AuditEvent) gen.AuditEvent {
	out := gen.AuditEvent{
		Seq: int64(e.Seq), Prev: hex.EncodeToString(e.Prev), Time: timeAt(e.Time), Kind: gen.AuditEventKind(e.Kind),
		Operation: e.Operation, Principal: e.Principal, Role: string(e.Role), Post: e.Post,
		Purpose: string(e.Purpose), Reason: e.Reason, Outcome: e.Outcome, Query: string(e.Query),
		Entries: castAll[string](e.Entries), Evidence: castAll[string](e.Evidence),
		Index: int64(e.Index), StateHash: e.StateHash, Threshold: e.Threshold, SecondThreshold: e.SecondThreshold,
		LeadOutcome: gen.LeadOutcome(e.LeadOutcome), Decision: leadDecisionOut(e.Decision),
		Recipient: e.Recipient, Subject: e.Subject, Changes: e.Changes, Reports: castAll[string](e.Reports), Suppressed: castAll[string](e.Suppressed),
		Authority: e.Authority, Limited: mapOrNil(e.Limited, func(l watchlist.Limited) gen.LimitedView {
			return gen.LimitedView{EntryId: string(l.Entry), Groups: l.Groups}
		}),
	}
	for _, f := range e.Findings {
		if f.Step == nil {
			out.Withheld = append(out.Withheld, string(f.Encounter.Entry))
		} else {
			out.Kept = true
		}
	}
	if len(e.Models) > 0 {
		out.Models = gen.StringMap(e.Models)
	}
	return out
}

// AuditReader is the audit log of this node.
type AuditReader interface {
	// Read gives at most limit events from number from on (counted from 1).
	Read(from uint64, limit int) ([]watchlist.AuditEvent, error)
	// Count is the number of the last event, 0 for none.
	Count() uint64
	// Verify reads the whole log. Damage is no error.
	Verify() (AuditProof, error)
}

// AuditProof is what a look at the whole audit log found.
type AuditProof struct {
	// Events is how many were sound, from the first on.
	Events uint64
	// LastTime is when the last one happened, Unix milliseconds; Head its chain hash,
	// hexadecimal. Both are zero in a damaged log.
	LastTime int64
	Head     string
	// Remembered is how many of them the other nodes remember as they are here.
	Remembered uint64
	// Damage says what is wrong after them, "" for nothing. It holds no event's content.
	Damage string
}
