package stop

import (
	"slices"
	"strconv"
	"sync"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// maxExtractBytes is how many bytes of extracts one batch of findings carries, so that it fits a command.
	maxExtractBytes = 12 << 10
	// maxStart is how long a node is given to read its outbox. A program that embeds a node may have none.
	maxStart = 10 * time.Minute
)

// Backlog holds the findings of the outbox that the stored records do not have yet, oldest first. It is safe for concurrent use.
type Backlog struct {
	node  *LocalConfig
	began time.Time

	mu       sync.Mutex
	findings []watchlist.Finding // findings and the fields below are guarded by mu.
	version  uint64
	isLoaded bool
}

func newBacklog(node *LocalConfig) *Backlog { return &Backlog{node: node, began: time.Now()} }

// Add appends findings that the audit log has taken. The first call brings those of earlier runs, even if there are none.
func (b *Backlog) Add(findings []watchlist.Finding) {
	findings = slices.Clone(findings)
	for i := range findings {
		// The entry may be gone by the time that the finding is sent.
		f := &findings[i]
		if f.Basis == nil || f.Step == nil {
			continue
		}
		if e := b.node.findEntry(f.Encounter.Entry); e != nil && e.Revision == f.Encounter.Revision {
			f.Basis = new(*f.Basis)
			f.Basis.Compared = lifecycle.Extract(e)
			f.Basis.Compared.Description = watchlist.Description{} // A verdict must not wait for a feature level.
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.findings = append(b.findings, findings...)
	b.version++
	b.isLoaded = true
}

// Count returns how many findings wait.
func (b *Backlog) Count() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.findings)
}

// IsLoaded reports whether the findings of earlier runs are here. Until then a record may look undecided although it is a hit.
func (b *Backlog) IsLoaded() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.isLoaded || time.Since(b.began) > maxStart
}

// AddExtracts returns a batch of findings with the extracts of their entries, as far as there is room.
func (b *Backlog) AddExtracts(batch []watchlist.Finding) []watchlist.Finding {
	known, _ := b.list()
	batch, room := slices.Clone(batch), maxExtractBytes
	for i := range batch {
		j := slices.IndexFunc(known, func(f watchlist.Finding) bool { return identify(&f) == identify(&batch[i]) })
		if j < 0 || known[j].Basis == nil {
			continue
		}
		if encoded, err := command.Marshal(known[j].Basis); err == nil && len(encoded) <= room {
			batch[i].Basis = known[j].Basis
			room -= len(encoded)
		}
	}
	return batch
}

// Remove forgets findings that the stored records have by now, or that the cluster has refused.
func (b *Backlog) Remove(batch []watchlist.Finding) {
	gone := map[findingID]bool{}
	for i := range batch {
		gone[identify(&batch[i])] = true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.findings = slices.DeleteFunc(slices.Clone(b.findings), func(f watchlist.Finding) bool { return gone[identify(&f)] })
	b.version++
}

// list returns the findings, which the caller must not change, and a number that changes with them.
func (b *Backlog) list() ([]watchlist.Finding, uint64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.findings, b.version
}

type findingID struct {
	query watchlist.QueryID
	entry watchlist.EntryID
	event string
}

func identify(f *watchlist.Finding) findingID {
	id := findingID{query: f.Encounter.Query, entry: f.Encounter.Entry}
	if f.Step != nil {
		id.event = f.Step.ID
	} else if f.Measure != nil {
		id.event = f.Measure.ID
	} else if f.Search != nil {
		id.event = strconv.FormatInt(f.Search.At, 10)
	}
	return id
}
