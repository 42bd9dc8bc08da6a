package watchlist

import "slices"

// AuditSummary says who did what in some audit events. Actors and their acts stand in the order in which they were added.
type AuditSummary []AuditActor

// AuditActor is what one account, key or node did. First and Last are in Unix milliseconds.
type AuditActor struct {
	Principal   string
	First, Last int64
	Acts        []AuditAct
}

// AuditAct counts the events of one operation. Those that were refused or failed are counted apart.
type AuditAct struct {
	Operation string
	Refused   bool
	Count     int
}

// Add counts an event once. refreshedAt is when a screen last repeated it, or 0.
func (s *AuditSummary) Add(e *AuditEvent, refreshedAt int64) {
	i := slices.IndexFunc(*s, func(a AuditActor) bool { return a.Principal == e.Principal })
	if i < 0 {
		i = len(*s)
		*s = append(*s, AuditActor{Principal: e.Principal, First: e.Time})
	}
	actor := &(*s)[i]
	actor.First = min(actor.First, e.Time)
	actor.Last = max(actor.Last, e.Time, refreshedAt)
	actor.countAct(e.Operation, e.Outcome != "ok")
}

func (a *AuditActor) countAct(operation string, refused bool) {
	for i, act := range a.Acts {
		if act.Operation == operation && act.Refused == refused {
			a.Acts[i].Count++
			return
		}
	}
	a.Acts = append(a.Acts, AuditAct{Operation: operation, Refused: refused, Count: 1})
}
