package member

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/store/datadir"
	"vigie/internal/durable"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Registry is the replicated member list.
type Registry interface {
	Member(watchlist.NodeID) (watchlist.Member, error)
	Members() ([]watchlist.Member, error)
	Position() (index, term uint64, stateHash string)
}

// Directory says who is a member. It trusts whichever is newer: the node's own
// registry, or the roster that an authenticated member sent. Without the second,
// a node that has just joined or was away could not let in a leader that it has
// not heard of yet, and so would never hear of it.
type Directory struct {
	reg  Registry
	self watchlist.NodeID
	// unknown gets a signal when a stranger was refused: the
	// node's list may be old.
	unknown chan struct{}
	// moved is Config.Moved.
	moved map[string]string

	mu     sync.RWMutex
	newer  datadir.Roster
	byID   map[watchlist.NodeID]watchlist.Member
	onSave func(datadir.Roster)
	heard  map[watchlist.NodeID]heardAddress

	saving sync.Mutex     // never under mu: the disk may hang
	saved  datadir.Roster // what onSave was called with last
}

// LoadDirectory returns the directory of the node self, with the member list that a peer sent in an earlier run, or at the join.
// moved is cluster.Config.Moved. The directory writes nothing before SaveTo.
// With an error the directory is usable, and goes by the registry alone.
func LoadDirectory(dir datadir.Layout, reg Registry, self watchlist.NodeID, moved map[string]string) (*Directory, error) {
	d := &Directory{reg: reg, self: self, unknown: make(chan struct{}, 1), moved: moved}
	raw, err := os.ReadFile(dir.IdentityFile(datadir.RosterFile))
	if errors.Is(err, fs.ErrNotExist) {
		return d, nil
	}
	if err != nil {
		return d, fmt.Errorf("reading the saved member list: %w", err)
	}
	var saved datadir.Roster
	if err := command.Unmarshal(raw, &saved); err != nil {
		return d, fmt.Errorf("the saved member list is damaged: %w", err)
	}
	d.Adopt(saved)
	return d, nil
}

// SaveTo has later member lists stored in dir. Call it before the directory is shared.
func (d *Directory) SaveTo(dir datadir.Layout, log *slog.Logger) {
	d.onSave = func(r datadir.Roster) {
		raw, err := command.Marshal(r)
		if err == nil {
			err = durable.WriteFile(dir.IdentityFile(datadir.RosterFile), raw, 0o600)
		}
		if err != nil {
			log.Warn("the member list could not be saved", "error", err)
		}
	}
}

// heardAddress is where a member has said that it is, in place of its recorded address.
type heardAddress struct {
	addr, recorded string
	until          time.Time
}

// hearAddress believes a member's own word on its address for a while, or until its record changes. Recording the
// address takes a leader, whose election may need that very member's vote.
func (d *Directory) hearAddress(id watchlist.NodeID, addr string, life time.Duration) {
	m, err := d.member(id)
	d.mu.Lock()
	defer d.mu.Unlock()
	if err != nil || addr == "" || addr == m.ClusterAddr {
		delete(d.heard, id)
		return
	}
	if d.heard == nil {
		d.heard = map[watchlist.NodeID]heardAddress{}
	}
	d.heard[id] = heardAddress{addr: addr, recorded: m.ClusterAddr, until: time.Now().Add(life)}
}

// Adopt takes over a roster if it is newer than what is known.
func (d *Directory) Adopt(r datadir.Roster) {
	if d.take(r) {
		d.save(r, true)
	}
}

func (d *Directory) take(r datadir.Roster) bool {
	applied, _, _ := d.reg.Position()
	d.mu.Lock()
	defer d.mu.Unlock()
	if r.Index <= applied || r.Index <= d.newer.Index {
		return false
	}
	d.newer = r
	d.byID = watchlist.IndexBy(r.Members, func(m watchlist.Member) watchlist.NodeID { return m.ID })
	return true
}

// save keeps a list for the next start: the same members anew only if the later index matters.
func (d *Directory) save(r datadir.Roster, later bool) {
	d.saving.Lock()
	defer d.saving.Unlock()
	if d.onSave == nil || r.Index < d.saved.Index || !later && slices.Equal(r.Members, d.saved.Members) {
		return
	}
	d.saved = r
	d.onSave(r)
}

// SaveCurrent saves the present list unless that was done: a node that has lost its registry, and with
// it the list, would let none of the others in.
func (d *Directory) SaveCurrent() {
	if r, err := d.Members(); err == nil && len(r.Members) > 0 {
		d.save(r, false)
	}
}

// fromRoster reports whether the roster counts, and looks id up in it.
func (d *Directory) fromRoster(id watchlist.NodeID) (m watchlist.Member, found, counts bool) {
	applied, _, _ := d.reg.Position()
	d.mu.RLock()
	defer d.mu.RUnlock()
	if d.newer.Index <= applied {
		return m, false, false
	}
	m, found = d.byID[id]
	return m, found, true
}

// member looks a node up; the error wraps transport.ErrNotMember if it is none.
func (d *Directory) member(id watchlist.NodeID) (watchlist.Member, error) {
	m, found, counts := d.fromRoster(id)
	if !counts {
		var err error
		m, err = d.reg.Member(id)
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
func (d *Directory) Authorise(id pki.Identity) error {
	m, err := d.member(id.Node)
	if err == nil && !m.Pinned(id.SPKI) {
		err = fmt.Errorf("another key than the pinned one: %w", transport.ErrNotMember)
	}
	if errors.Is(err, transport.ErrNotMember) {
		wait.Wake(d.unknown)
	}
	return err
}

// CheckMember is Authorise for a peer that is known for certain to be id.
func (d *Directory) CheckMember(id watchlist.NodeID) error {
	_, err := d.member(id)
	if errors.Is(err, transport.ErrNotMember) {
		wait.Wake(d.unknown)
	}
	return err
}

// Address implements transport.Directory. For a member that is said to have moved it gives one
// address or the other: either may be the old one.
func (d *Directory) Address(id watchlist.NodeID) (string, error) {
	m, err := d.member(id)
	d.mu.RLock()
	heard := d.heard[id]
	d.mu.RUnlock()
	if err == nil && heard.recorded == m.ClusterAddr && time.Now().Before(heard.until) {
		return heard.addr, nil
	}
	if at := cmp.Or(d.moved[string(m.ID)], d.moved[m.Name]); at != "" && err == nil {
		var toss [1]byte
		_, _ = rand.Read(toss[:]) // never fails
		if toss[0]%2 == 0 {
			return at, nil
		}
	}
	return m.ClusterAddr, err
}

// ListMisnamed lists what moved says of nobody.
func (d *Directory) ListMisnamed() []string {
	all, err := d.Members()
	if err != nil {
		return nil // whoever needs them says so
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(d.moved)), func(name string) bool {
		return slices.ContainsFunc(all.Members, func(m watchlist.Member) bool { return m.Name == name || string(m.ID) == name })
	})
}

// IsBehind reports whether this node's own state is older than the roster that counts.
func (d *Directory) IsBehind() bool {
	applied, _, _ := d.reg.Position()
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.newer.Index > applied
}

// Members lists the members, this node included, and the index that the list
// is of.
func (d *Directory) Members() (datadir.Roster, error) {
	applied, _, _ := d.reg.Position()
	d.mu.RLock()
	newer := d.newer
	d.mu.RUnlock()
	if newer.Index > applied {
		return newer, nil
	}
	// Read after applied, so the list is at least as new as it claims.
	list, err := d.reg.Members()
	if err != nil {
		return datadir.Roster{}, fmt.Errorf("reading the member list: %w", err)
	}
	return datadir.Roster{Index: applied, Members: list}, nil
}

// Others lists the other members.
func (d *Directory) Others() []watchlist.Member {
	r, err := d.Members()
	if err != nil {
		return nil
	}
	return watchlist.Filter(r.Members, func(m watchlist.Member) bool { return m.ID != d.self })
}
