package cluster

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/pki"
	"vigie/cluster/transport"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// roster is the list of members at one raft index, as one node tells another.
type roster = datadir.Roster

// memberSource is the replicated member list.
type memberSource interface {
	Member(watchlist.NodeID) (watchlist.Member, error)
	Members() ([]watchlist.Member, error)
	Position() (index, term uint64, stateHash string)
}

// book says who is a member. It trusts whichever is newer: the node's own
// registry, or the roster that an authenticated member sent. Without the second,
// a node that has just joined or was away could not let in a leader that it has
// not heard of yet, and so would never hear of it.
type book struct {
	reg  memberSource
	self watchlist.NodeID
	// unknown is called, without blocking, when a stranger was refused: the
	// node's list may be old.
	unknown func()
	// moved is Config.Moved.
	moved map[string]string

	mu     sync.RWMutex
	newer  roster
	byID   map[watchlist.NodeID]watchlist.Member
	onSave func(roster)
	heard  map[watchlist.NodeID]heardAddress

	saving sync.Mutex // never under mu: the disk may hang
	saved  roster     // what onSave was called with last
}

// heardAddress is where a member has said that it is, in place of its recorded address.
type heardAddress struct {
	addr, recorded string
	until          time.Time
}

// hearAddress believes a member's own word on its address for a while, or until its record changes. Recording the
// address takes a leader, whose election may need that very member's vote.
func (b *book) hearAddress(id watchlist.NodeID, addr string, life time.Duration) {
	m, err := b.member(id)
	b.mu.Lock()
	defer b.mu.Unlock()
	if err != nil || addr == "" || addr == m.ClusterAddr {
		delete(b.heard, id)
		return
	}
	if b.heard == nil {
		b.heard = map[watchlist.NodeID]heardAddress{}
	}
	b.heard[id] = heardAddress{addr: addr, recorded: m.ClusterAddr, until: time.Now().Add(life)}
}

// adopt takes over a roster if it is newer than what is known.
func (b *book) adopt(r roster) {
	if b.take(r) {
		b.save(r, true)
	}
}

func (b *book) take(r roster) bool {
	applied, _, _ := b.reg.Position()
	b.mu.Lock()
	defer b.mu.Unlock()
	if r.Index <= applied || r.Index <= b.newer.Index {
		return false
	}
	b.newer = r
	b.byID = make(map[watchlist.NodeID]watchlist.Member, len(r.Members))
	for _, m := range r.Members {
		b.byID[m.ID] = m
	}
	return true
}

// save keeps a list for the next start: the same members anew only if the later index matters.
func (b *book) save(r roster, later bool) {
	b.saving.Lock()
	defer b.saving.Unlock()
	if b.onSave == nil || r.Index < b.saved.Index || !later && slices.Equal(r.Members, b.saved.Members) {
		return
	}
	b.saved = r
	b.onSave(r)
}

// keep saves the present list unless that was done: a node that has lost its registry, and with
// it the list, would let none of the others in.
func (b *book) keep() {
	if r, err := b.members(); err == nil && len(r.Members) > 0 {
		b.save(r, false)
	}
}

// fromRoster reports whether the roster counts, and looks id up in it.
func (b *book) fromRoster(id watchlist.NodeID) (m watchlist.Member, found, counts bool) {
	applied, _, _ := b.reg.Position()
	b.mu.RLock()
	defer b.mu.RUnlock()
	if b.newer.Index <= applied {
		return m, false, false
	}
	m, found = b.byID[id]
	return m, found, true
}

// member looks a node up; the error wraps transport.ErrNotMember if it is none.
func (b *book) member(id watchlist.NodeID) (watchlist.Member, error) {
	m, found, counts := b.fromRoster(id)
	if !counts {
		var err error
		m, err = b.reg.Member(id)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return m, fmt.Errorf("reading the member list: %w", err)
		}
		found = err == nil
	}
	if !found {
		return m, transport.ErrNotMember
	}
	return m, nil
}

// Authorise implements transport.Directory.
func (b *book) Authorise(id pki.Identity) error {
	m, err := b.member(id.Node)
	if err == nil && !m.Pinned(id.SPKI) {
		err = fmt.Errorf("another key than the pinned one: %w", transport.ErrNotMember)
	}
	if errors.Is(err, transport.ErrNotMember) {
		b.unknown()
	}
	return err
}

// known is Authorise for a peer that is known for certain to be id.
func (b *book) known(id watchlist.NodeID) error {
	_, err := b.member(id)
	if errors.Is(err, transport.ErrNotMember) {
		b.unknown()
	}
	return err
}

// Address implements transport.Directory. For a member that is said to have moved it gives one
// address or the other: either may be the old one.
func (b *book) Address(id watchlist.NodeID) (string, error) {
	m, err := b.member(id)
	b.mu.RLock()
	heard := b.heard[id]
	b.mu.RUnlock()
	if err == nil && heard.recorded == m.ClusterAddr && time.Now().Before(heard.until) {
		return heard.addr, nil
	}
	if at := cmp.Or(b.moved[string(m.ID)], b.moved[m.Name]); at != "" && err == nil {
		var toss [1]byte
		_, _ = rand.Read(toss[:]) // never fails
		if toss[0]%2 == 0 {
			return at, nil
		}
	}
	return m.ClusterAddr, err
}

// misnamed lists what moved says of nobody.
func (b *book) misnamed() []string {
	all, err := b.members()
	if err != nil {
		return nil // whoever needs them says so
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(b.moved)), func(name string) bool {
		return slices.ContainsFunc(all.Members, func(m watchlist.Member) bool { return m.Name == name || string(m.ID) == name })
	})
}

// behind reports whether this node's own state is older than the roster that counts.
func (b *book) behind() bool {
	applied, _, _ := b.reg.Position()
	b.mu.RLock()
	defer b.mu.RUnlock()
	return b.newer.Index > applied
}

// members lists the members, this node included, and the index that the list
// is of.
func (b *book) members() (roster, error) {
	applied, _, _ := b.reg.Position()
	b.mu.RLock()
	newer := b.newer
	b.mu.RUnlock()
	if newer.Index > applied {
		return newer, nil
	}
	// Read after applied, so the list is at least as new as it claims.
	list, err := b.reg.Members()
	if err != nil {
		return roster{}, fmt.Errorf("reading the member list: %w", err)
	}
	return roster{Index: applied, Members: list}, nil
}

// others lists the other members.
func (b *book) others() []watchlist.Member {
	r, err := b.members()
	if err != nil {
		return nil
	}
	var out []watchlist.Member
	for _, m := range r.Members {
		if m.ID != b.self {
			out = append(out, m)
		}
	}
	return out
}

// decodeRoster reads the file that survives a restart.
func decodeRoster(b []byte) (roster, error) {
	var r roster
	if err := command.Unmarshal(b, &r); err != nil {
		return r, fmt.Errorf("the saved member list is damaged: %w", err)
	}
	return r, nil
}
