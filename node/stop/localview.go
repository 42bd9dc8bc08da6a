package stop

import (
	"cmp"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// LocalConfig is what a View needs of its node.
type LocalConfig struct {
	// Losses lists what damage may have cost the node lately.
	Losses func() []watchlist.Loss

	Log      *slog.Logger
	Country  watchlist.Country
	Registry *registry.Store
	Copies   *RecordCopies
	// PlacesFile keeps the places of local records rising from one run to the next.
	PlacesFile string
	// Provisional lists the entries that match on this node alone.
	Provisional func() []watchlist.ProvisionalEntry
	// Home, Stamp and Now are those of cluster.Node.
	Home  func() *watchlist.Home
	Stamp func() watchlist.ListStamp
	Now   func() time.Time
	// Pace lets the loops sleep while the node is idle. It may be nil.
	Pace *wait.Pace
}

// LocalRecords reads the records as this node knows them. It is safe for concurrent use.
type LocalRecords struct {
	LocalConfig
	Backlog  *Backlog
	Follower *Follower

	mu sync.Mutex
	// local holds the records that differ from the registry's, as of builtFrom. It and the fields below are guarded by mu.
	local     map[watchlist.AdjudicationID]*watchlist.Adjudication
	builtFrom sources
	places    *placeCounter
	expiries  expiryFinder
}

// NewLocalRecords returns the view of a node whose outbox has not been read yet.
func NewLocalRecords(c LocalConfig) *LocalRecords {
	return &LocalRecords{LocalConfig: c, Backlog: newBacklog(&c), places: openPlaceCounter(c.PlacesFile, c.Log)}
}

// Adjudication returns one record, or watchlist.ErrNotFound.
func (v *LocalRecords) Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if err := v.rebuild(); err != nil {
		return watchlist.Adjudication{}, err
	}
	if a, ok := v.local[id]; ok {
		return *a, nil
	}
	return v.Registry.Adjudication(id)
}

// Adjudications lists records in the order of their last change, as the query says.
func (v *LocalRecords) Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error) {
	v.mu.Lock()
	err := v.rebuild()
	local := v.local // A rebuild replaces the map and changes none of its records.
	v.mu.Unlock()
	if err != nil {
		return nil, err
	}
	wider := q
	wider.Limit = max(q.Limit, q.Limit+len(local)) // The sum may overflow.
	list, err := v.Registry.Adjudications(wider)
	if err != nil || len(local) == 0 {
		return list, err
	}
	if slices.ContainsFunc(list, func(a watchlist.Adjudication) bool { return local[a.ID] != nil && a.Index > local[a.ID].Index }) {
		return v.Adjudications(q) // A record was replicated between the two reads.
	}
	list = slices.DeleteFunc(list, func(a watchlist.Adjudication) bool { return local[a.ID] != nil })
	direction := 1
	if q.Newest {
		direction = -1
	}
	for _, a := range local {
		isInRange := placeOf(a).Compare(q.From) == direction && (!q.Newest || a.ChangedAt >= q.ChangedSince)
		if isInRange && lifecycle.Admits(q, a) {
			list = append(list, *a)
		}
	}
	slices.SortFunc(list, func(a, b watchlist.Adjudication) int { return direction * placeOf(&a).Compare(placeOf(&b)) })
	return list[:min(len(list), max(q.Limit, 0))], nil
}

// Arrests lists the arrests on an entry, with what this node has recorded since it last reached its cluster.
func (v *LocalRecords) Arrests(entry watchlist.EntryID) ([]watchlist.Arrest, error) {
	v.mu.Lock()
	localErr := v.rebuild()
	local := v.local
	v.mu.Unlock()
	arrests, err := registry.Arrests.Select(v.Registry, entry)
	for _, a := range local {
		if a.EntryID() != entry {
			continue
		}
		arrests = slices.DeleteFunc(arrests, func(x watchlist.Arrest) bool { return x.Record == a.ID })
		if arrest, ok := lifecycle.FindArrest(a); ok {
			arrests = append(arrests, arrest)
		}
	}
	return arrests, errors.Join(localErr, err)
}

// Holds is like Arrests, for the holds on a person.
func (v *LocalRecords) Holds(person watchlist.EntryID) ([]watchlist.Hold, error) {
	v.mu.Lock()
	localErr := v.rebuild()
	local := v.local
	v.mu.Unlock()
	holds, err := registry.Holds.ListOf(v.Registry, person)
	return overlayHolds(holds, person, local), errors.Join(localErr, err)
}

// overlayHolds returns the stored holds on a person, in which the local records speak for themselves.
func overlayHolds(stored []watchlist.Hold, person watchlist.EntryID, local recordSet) []watchlist.Hold {
	holds := slices.DeleteFunc(stored, func(h watchlist.Hold) bool { return local[h.Record] != nil })
	for _, a := range local {
		if a.Status != watchlist.VerdictConfirmed || lifecycle.FindPersonOf(a) != person {
			continue
		}
		if hold, ok := lifecycle.FindHold(a); ok {
			holds = append(holds, hold)
		}
	}
	slices.SortFunc(holds, func(a, b watchlist.Hold) int { return cmp.Compare(a.Record, b.Record) })
	return holds
}

// FindLastChange returns a number that changes whenever the records of a desk may have, on a member that is connected.
func (v *LocalRecords) FindLastChange(desk watchlist.Desk) uint64 {
	_, backlogVersion := v.Backlog.list()
	return v.Registry.FindLastChange(desk) + backlogVersion
}

func placeOf(a *watchlist.Adjudication) watchlist.AdjudicationPlace {
	return watchlist.AdjudicationPlace{Index: a.Index, Place: a.Place}
}

// FindOrOpen returns the record of an encounter, or a new one that is not stored.
func (v *LocalRecords) FindOrOpen(e *watchlist.Encounter) (watchlist.Adjudication, error) {
	id := watchlist.NewAdjudicationID(v.Country, e.Query, e.Entry)
	a, err := v.Adjudication(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		v.mu.Lock()
		local := v.local
		v.mu.Unlock()
		return v.openRecord(id, e, local)
	}
	return a, err
}

func (v *LocalRecords) openRecord(id watchlist.AdjudicationID, e *watchlist.Encounter, local recordSet) (watchlist.Adjudication, error) {
	a, err := v.Registry.OpenAdjudication(id, e, e.At)
	if err != nil {
		return a, err
	}
	if entry := v.findEntry(e.Entry); entry != nil {
		a.Action, a.Specimen = entry.Action, entry.Specimen
	}
	a.Siblings, err = lifecycle.FindSiblings(&a, v.Registry)
	for _, other := range local {
		if other.Encounter.Query == e.Query {
			a.Siblings = append(a.Siblings, other.ID)
		}
	}
	return a, err
}

// findEntry returns an entry of the list or a provisional one, or nil.
func (c *LocalConfig) findEntry(id watchlist.EntryID) *watchlist.Entry {
	if e, err := c.Registry.Entry(id); err == nil {
		return e
	}
	return watchlist.FindOrZero(c.Provisional(), func(p watchlist.ProvisionalEntry) bool { return p.Entry.ID == id }).Entry
}

// IsEdgePost reports whether this node's records belong to a home cluster.
func (v *LocalRecords) IsEdgePost() bool { return v.Home() != nil }

// Level returns the feature level of the cluster that stores this node's records.
func (v *LocalRecords) Level() uint16 {
	if v.IsEdgePost() {
		return v.Copies.snapshot().HomeLevel
	}
	level, _ := registry.Level.Get(v.Registry) // A registry that can't be read takes nothing new.
	return level
}

// IsRemoved reports whether this node is an edge post that its home has removed.
func (v *LocalRecords) IsRemoved() bool {
	h := v.Home()
	return h != nil && h.Removed
}

// DecidesAlone reports whether this node may let verdicts and measures take effect before the cluster has them. An edge post may not
// until it has the copies of its records, or after its home has removed it.
func (v *LocalRecords) DecidesAlone() bool {
	h := v.Home()
	return h == nil || (!h.Removed && v.Copies.AreServed())
}

// IsAppointed reports whether an account with a role of the second line counts as such. At an edge post the home decides that.
func (v *LocalRecords) IsAppointed(account string) bool {
	h := v.Home()
	return h == nil || (v.DecidesAlone() && watchlist.FindPostAccount(h.Accounts, account).MayDecide())
}

// FindLogin returns the login of an account of the home or of an edge post, or "".
func (v *LocalRecords) FindLogin(account string) string {
	post, id := watchlist.SplitAccount(account)
	if post == "" {
		return v.Copies.findLogin(id)
	}
	if login := v.findPostAccount(post, id).Login; login != "" {
		return post + "/" + login
	}
	return ""
}

// FindFullName returns the full name of an account of this cluster, of its home or of one of its edge posts, or "".
func (v *LocalRecords) FindFullName(account string) string {
	post, id := watchlist.SplitAccount(account)
	if post != "" {
		return v.findPostAccount(post, id).FullName
	}
	if u, err := v.Registry.User(watchlist.UserID(id)); err == nil {
		return u.FullName
	}
	return v.Copies.snapshot().FullNames[id]
}

func (v *LocalRecords) findPostAccount(post, id string) watchlist.PostAccount {
	present, _ := v.Registry.EdgePost(post) // Without the post the account is unknown here.
	if account := watchlist.FindPostAccount(present.Accounts, id); account.ID != "" {
		return account
	}
	posts, _ := v.Registry.EdgePosts() // A removed post may have had the same name.
	for _, p := range posts {
		if account := watchlist.FindPostAccount(p.Accounts, id); p.Name == post && account.ID != "" {
			return account
		}
	}
	return watchlist.PostAccount{}
}
