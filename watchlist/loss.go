package watchlist

import (
	"fmt"
	"time"

	"vigie/internal/texts"
)

// LossKind is what may be lost. The values are the API's.
type LossKind string

// The kinds of loss.
const (
	// LostAuditEvents are those of the node's own log, and AuditCopy those of its copy of another machine's.
	LostAuditEvents LossKind = "audit_events"
	LostAuditCopy   LossKind = "audit_copy"
	// LostFindings are verdicts and measures that had not been sent.
	LostFindings LossKind = "findings"
	// LostLastChanges are those that an edge post's raft log held, and its registry did not yet.
	LostLastChanges LossKind = "last_changes"
	// LostRecords are an edge post's copies of its records.
	LostRecords     LossKind = "records"
	LostProvisional LossKind = "provisional_entry"
	LostTraveller   LossKind = "traveller"
	// LostEvidence is the traveller of a hit, of which no member has a copy.
	LostEvidence LossKind = "evidence"
)

// Loss is one thing that may be lost.
type Loss struct {
	Kind LossKind
	// Place names the file or the events, and never a person. The same damage has the same place each time that it is met.
	Place string
	// From and Until bound the time of what is lost, in Unix milliseconds. Each is 0 if it is not known.
	From, Until int64
}

// ConcernsDesk reports whether a supervisor has something to do.
func (l Loss) ConcernsDesk() bool { return l.Kind != LostAuditEvents && l.Kind != LostAuditCopy }

// Describe says what may be lost, and what to do.
func (l Loss) Describe() Advice {
	a := texts.Find("loss", l.Kind)
	if l.Until == 0 {
		return a
	}
	const layout = "2006-01-02 15:04"
	from := "…"
	if l.From > 0 {
		from = time.UnixMilli(l.From).UTC().Format(layout)
	}
	span := fmt.Sprintf("(%s – %s UTC)", from, time.UnixMilli(l.Until).UTC().Add(time.Minute).Format(layout))
	return texts.Join(a, texts.Same(span))
}
