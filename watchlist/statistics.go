package watchlist

import (
	"slices"
	"time"
)

// MaxTallies is the most posts and months that one command counts.
const MaxTallies = 100

// Tally counts what happened at a post in a month. It holds nothing of a person.
type Tally struct {
	// Month is that of the searches, UTC, such as "2026-12".
	Month string `json:"month" cbor:"1,keyasint"`
	Post  string `json:"post" cbor:"2,keyasint"`
	// Searches counts the probes answered, Leads those whose answer showed a candidate. A
	// discreet alert is no lead, nor is it among the candidates counted below: whoever reads
	// published numbers must not learn that there was one.
	Searches uint64 `json:"searches" cbor:"3,keyasint,omitempty"`
	Leads    uint64 `json:"leads" cbor:"4,keyasint,omitempty"`
	// The next four count candidates by what people made of them.
	Possible      uint64 `json:"possible" cbor:"5,keyasint,omitempty"`
	Confirmed     uint64 `json:"confirmed" cbor:"6,keyasint,omitempty"`
	NotSamePerson uint64 `json:"not_same_person" cbor:"7,keyasint,omitempty"`
	Inconclusive  uint64 `json:"inconclusive" cbor:"8,keyasint,omitempty"`
	// Within counts the decided ones by the time from the search to the decision: up to
	// VerdictTimes[i], the last ones beyond all. It is empty or of full length.
	Within []uint64 `json:"within,omitempty" cbor:"9,keyasint,omitempty"`
	// Specimens counts the candidates that were made up for an exercise. The other counts of candidates leave them out.
	Specimens uint64 `json:"specimens,omitempty" cbor:"10,keyasint,omitempty"`
	// Service names the service that searched. It is "" before feature level 15, and for the candidates of deleted records.
	Service string `json:"service,omitempty" cbor:"11,keyasint,omitempty"`
}

// VerdictTimes are the times that Tally.Within counts by.
func VerdictTimes() []time.Duration {
	return []time.Duration{
		time.Minute, 2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 15 * time.Minute, 30 * time.Minute,
		time.Hour, 2 * time.Hour, 4 * time.Hour, 8 * time.Hour, 24 * time.Hour, 7 * 24 * time.Hour,
	}
}

// MonthOf is the month of a time in Unix milliseconds, UTC.
func MonthOf(ms int64) string { return time.UnixMilli(ms).UTC().Format("2006-01") }

// TallySearch counts a search by its audit event; false when the event is of none.
func TallySearch(e *AuditEvent) (Tally, bool) {
	if e.Kind != AuditSearch || e.Operation != "match" || e.Outcome != "ok" {
		return Tally{}, false
	}
	t := Tally{Month: MonthOf(e.Time), Post: e.Post, Searches: 1}
	if len(e.Entries) > 0 {
		t.Leads = 1
	}
	return t, true
}

// TallyVerdict counts a candidate by how its record stands; false for a discreet alert or a
// reported document, which are not counted.
func TallyVerdict(a *Adjudication) (Tally, bool) {
	if a.Encounter.Discreet || a.Document || a.Encounter.Object != "" {
		return Tally{}, false
	}
	t := Tally{Month: MonthOf(a.Encounter.At), Post: a.Encounter.Post}
	if a.Specimen {
		t.Specimens = 1
		return t, true
	}
	switch a.Status {
	case VerdictConfirmed:
		t.Confirmed = 1
	case VerdictNotSamePerson:
		t.NotSamePerson = 1
	case VerdictInconclusive:
		t.Inconclusive = 1
	default:
		t.Possible = 1
	}
	if a.DecidedAt > 0 {
		times := VerdictTimes()
		t.Within = make([]uint64, len(times)+1)
		took := time.Duration(a.DecidedAt-a.Encounter.At) * time.Millisecond
		i := slices.IndexFunc(times, func(d time.Duration) bool { return took <= d })
		if i < 0 {
			i = len(times)
		}
		t.Within[i] = 1
	}
	return t, true
}

// Add adds the counts of another tally. Month, post and service stay.
func (t *Tally) Add(o Tally) {
	t.Searches, t.Leads = t.Searches+o.Searches, t.Leads+o.Leads
	t.Possible, t.Confirmed = t.Possible+o.Possible, t.Confirmed+o.Confirmed
	t.NotSamePerson, t.Inconclusive = t.NotSamePerson+o.NotSamePerson, t.Inconclusive+o.Inconclusive
	t.Specimens += o.Specimens
	if len(o.Within) > 0 {
		sum := make([]uint64, len(o.Within))
		copy(sum, t.Within)
		for i, n := range o.Within {
			sum[i] += n
		}
		t.Within = sum
	}
}

// The rules by which counts are published, those of the UK's Higher Education Statistics
// Agency for counts of persons: each is rounded to the nearest multiple of 5, so that 0, 1
// and 2 are 0, and a quantile of 7 persons or fewer is left out. Sums are rounded by
// themselves, so that no count follows from the others.
const (
	CountStep = 5
	FewPeople = 7
)

// RoundCount rounds a count for publication.
func RoundCount(n uint64) uint64 { return (n + CountStep/2) / CountStep * CountStep }

// DecidedWithin is DecisionTime for publication. It is 0 when the candidates are too few.
func (t *Tally) DecidedWithin(share float64) time.Duration {
	if t.countTimed() <= FewPeople {
		return 0
	}
	return t.DecisionTime(share)
}

// countTimed counts the candidates whose time to a decision is known.
func (t *Tally) countTimed() (all uint64) {
	for _, n := range t.Within {
		all += n
	}
	return all
}

// DecisionTime is the shortest of VerdictTimes within which a share of the candidates was decided on. It is 0 when none
// was decided on, or when it took longer.
func (t *Tally) DecisionTime(share float64) time.Duration {
	all, sum := t.countTimed(), uint64(0)
	if all == 0 {
		return 0
	}
	for i, d := range VerdictTimes() {
		if sum += t.Within[i]; float64(sum) >= share*float64(all) {
			return d
		}
	}
	return 0
}

// AuditCheckpoint says how far a node's audit log had come, as all nodes remember it:
// whoever changes the log afterwards is found out, and an event can be proved to have
// been in it without showing the others.
type AuditCheckpoint struct {
	Node NodeID `json:"node" cbor:"1,keyasint"`
	// Number counts the node's checkpoints from 1; Apply sets it.
	Number uint64 `json:"number" cbor:"2,keyasint,omitempty"`
	// First and Last are the events that it is about, Head the chain hash of Last, Root
	// the root of the tree (RFC 6962) whose leaves are their canonical bytes.
	First uint64 `json:"first" cbor:"3,keyasint"`
	Last  uint64 `json:"last" cbor:"4,keyasint"`
	Head  []byte `json:"head" cbor:"5,keyasint"`
	Root  []byte `json:"root" cbor:"6,keyasint"`
	// Until is the time of the last event; At is stamped by the cluster. Unix
	// milliseconds.
	Until int64 `json:"until" cbor:"7,keyasint"`
	At    int64 `json:"at" cbor:"8,keyasint,omitempty"`
}

// KeepCheckpoint is how long a checkpoint is kept, in milliseconds: as long as the
// record of a hit.
const KeepCheckpoint = KeepHit
