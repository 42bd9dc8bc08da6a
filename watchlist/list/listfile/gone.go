package listfile

import "vigie/watchlist"

// The reasons why an entry is gone. An entry of another service's list has none, unless it is GoneUnsure.
const (
	// GoneAbsent means that no row has the person.
	GoneAbsent = "absent"
	// GoneClosed means that a status or an answer has closed all rows of the person.
	GoneClosed = "closed"
	// GoneUnsure means that a row or another list may still want the person, so the entry stays.
	GoneUnsure = "unsure"
)

// Departure is an entry for which a node has found no row that wants its person.
type Departure struct {
	Entry  watchlist.EntryID `json:"entry"`
	Reason string            `json:"reason,omitempty"`
	Kind   watchlist.EndKind `json:"kind,omitempty"`
	Name   string            `json:"-"`
	// IsStated tells that the person's own row says that the search is over, so that the import ends the entry unasked. Any other
	// departure may be a slip: a file that was cut short, or an answer that was only meant to leave rows out.
	IsStated bool `json:"-"`
	// IsWithdrawn tells that the import has ended the entry.
	IsWithdrawn bool `json:"-"`
}

// Withdrawal says how many entries an edition withdraws. It is the contract's WithdrawalPlan.
type Withdrawal struct {
	Count int
	// ListSize counts the list's entries before the edition.
	ListSize          int
	NeedsConfirmation bool
}

// NeedsConfirmation reports whether so many are gone that the file may be cut short: more than two, and more than a fifth.
func NeedsConfirmation(gone, listSize int) bool { return gone > 2 && 5*gone > listSize }

// DecideGone has the last word on who is withdrawn, after ApplyMatches. It makes an absence GoneUnsure while a row that is not
// written may be that person under other details.
func (l *List) DecideGone(departures []Departure) Withdrawal {
	w := Withdrawal{ListSize: len(departures)}
	merelyDeclined := map[string]bool{}
	for _, s := range l.Plan {
		if s.state == stateDeclined && !s.saysOver && s.ending == "" {
			merelyDeclined[makeNameKey(IdentityOf(s.Person).Name)] = true
		}
		if s.staysOnList {
			w.ListSize++
		}
	}
	for i, d := range departures {
		name := makeNameKey(d.Name)
		departures[i].IsStated = d.Reason == GoneClosed && !merelyDeclined[name]
		mayHaveRow := l.heldNames[name] || l.unchosenNames[name]
		if d.Reason == GoneAbsent && mayHaveRow {
			departures[i].Reason = GoneUnsure
		} else if d.Reason != GoneUnsure {
			w.Count++
		}
	}
	w.NeedsConfirmation = NeedsConfirmation(w.Count, w.ListSize)
	return w
}
