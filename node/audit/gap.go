package audit

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"vigie/watchlist"
)

// Every reader gets a placeholder in the place of an event that is lost. A log therefore always has consecutive numbers, and a gap
// travels to copies like any event. A placeholder states its chain hash, which is that of the lost event wherever that is known.
const (
	placeholderOperation = "lostEvent"
	placeholderSubject   = "since:%d hash:%x"
)

var (
	// placeholderMark follows the time in the canonical bytes of a placeholder.
	placeholderMark = must(encMode.Marshal(map[int]string{4: string(watchlist.AuditCluster), 5: placeholderOperation}))[1:]
	// unknownHash stands for the chain hash of a lost event that no sound event names.
	unknownHash = bytes.Repeat([]byte{0xff}, hashLen)
)

// Gap is a run of lost events in one segment.
type Gap struct {
	First, Last uint64
	// From and Until bound the time of the events, in Unix milliseconds. From is 0 if no earlier event is left.
	From, Until int64
	// Hash is the chain hash of the event Last, by which Mend knows the true events.
	Hash [sha256.Size]byte
	// IsRecorded tells that the file holds placeholders, and no damaged bytes: the gap was received, or the file was written anew.
	IsRecorded bool
}

// IsLost reports whether an event is the placeholder of a lost one. Its Time is the latest at which the lost event can have happened.
func IsLost(e *watchlist.AuditEvent) bool {
	return e.Kind == watchlist.AuditCluster && e.Operation == placeholderOperation
}

// IsPlaceholder is IsLost for an event's canonical bytes.
func IsPlaceholder(canonical []byte) bool {
	afterPrev := skipHeads(canonical, 0, headsBeforePrev) + hashLen
	afterTime := skipHeads(canonical, afterPrev, 2)
	return afterTime < len(canonical) && bytes.HasPrefix(canonical[afterTime:], placeholderMark)
}

// ReadGap returns what a placeholder says of its one event.
func ReadGap(e *watchlist.AuditEvent) Gap {
	g := Gap{First: e.Seq, Last: e.Seq, Until: e.Time}
	var hash []byte
	if _, err := fmt.Sscanf(e.Subject, placeholderSubject, &g.From, &hash); err != nil || len(hash) != hashLen {
		hash = unknownHash
	}
	copy(g.Hash[:], hash)
	return g
}

func hashPlaceholder(canonical []byte) []byte {
	var e watchlist.AuditEvent
	if decMode.Unmarshal(canonical, &e) != nil {
		return unknownHash
	}
	g := ReadGap(&e)
	return g.Hash[:]
}

// makePlaceholders returns the canonical bytes of the gap's placeholders. prev is the chain hash before the gap.
func (g Gap) makePlaceholders(prev []byte) (events [][]byte) {
	for seq := g.First; seq <= g.Last; seq++ {
		hash := unknownHash
		if seq == g.Last {
			hash = g.Hash[:]
		}
		events = append(events, must(encMode.Marshal(watchlist.AuditEvent{
			Seq: seq, Prev: prev, Time: g.Until, Kind: watchlist.AuditCluster, Operation: placeholderOperation,
			Principal: "node", Outcome: "lost", Subject: fmt.Sprintf(placeholderSubject, g.From, hash),
		})))
		prev = hash
	}
	return events
}

// String names the lost events.
func (g Gap) String() string {
	if g.First == g.Last {
		return fmt.Sprintf("event %d", g.First)
	}
	return fmt.Sprintf("events %d to %d", g.First, g.Last)
}

func (g Gap) makeError(segment uint64, offset int64) *CorruptError {
	return &CorruptError{Segment: segmentName(segment), Offset: offset, Seq: g.First, Reason: "the log has a gap at " + g.String(), Gap: &g}
}

// HashesAgree reports whether a chain hash begins with prefix. Inside a gap the hash is unknown, and agrees with any other.
func HashesAgree(hash, prefix []byte) bool {
	return bytes.HasPrefix(hash, prefix) || bytes.Equal(hash, unknownHash) || bytes.HasPrefix(unknownHash, prefix)
}

// continuesChain reports whether an event may follow a chain hash. Only a placeholder may leave open what it follows.
func continuesChain(hash, canonical []byte) bool {
	prev := FindPrev(canonical)
	if IsPlaceholder(canonical) {
		return HashesAgree(hash, prev)
	}
	return bytes.Equal(prev, hash) || bytes.Equal(hash, unknownHash)
}

// Gaps lists the gaps that readers have met since the log was opened, in order. Scrub meets them all.
func (l *Log) Gaps() []Gap {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return slices.DeleteFunc(slices.Clone(l.gaps), func(g Gap) bool { return g.Last < l.start.First })
}

// FindGap returns the gap that an error tells of, or nil.
func FindGap(err error) *Gap {
	if damage, ok := errors.AsType[*CorruptError](err); ok {
		return damage.Gap
	}
	return nil
}
