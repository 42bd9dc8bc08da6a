package cluster

import (
	"iter"
	"sync"
	"sync/atomic"

	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/blob"
	"vigie/watchlist"
)

// blobWatch follows the registry like an index and asks for the photos that entries refer
// to, and those that are kept of earlier revisions, and for the files of all calibration
// decisions. It never blocks the state machine.
type blobWatch struct {
	applied atomic.Uint64
	// remote tells whether photos are left where they are: an edge post fetches one when
	// somebody wants to see it.
	remote func() bool
	// exhibits lists the photos that are kept of earlier revisions. Nobody tells of them when
	// a state is taken over: they come to be when an entry is changed.
	exhibits func() ([]watchlist.BlobID, error)
	// own is this country: photos of partners' entries are left where they are too.
	own watchlist.Country

	// listed are the photos of the entries that Rebuild was given, until Restored.
	listed []watchlist.BlobID

	mu    sync.Mutex
	store *blob.Store
	early []watchlist.BlobID // wanted before the store was open
}

// follow gives the registry, before the state machine rebuilds its indexes.
func (b *blobWatch) follow(reg *registry.Store, own watchlist.Country) {
	b.own = own
	b.remote = func() bool { _, err := registry.Home.Get(reg); return err == nil }
	b.exhibits = func() ([]watchlist.BlobID, error) { return reg.ExhibitPhotos(own) }
}

// Apply implements fsm.Index.
func (b *blobWatch) Apply(changes []watchlist.Change, index uint64) error {
	var ids []watchlist.BlobID
	for _, c := range changes {
		ids = replica.AppendPhotos(ids, c.Entry, b.own)
	}
	b.photos(ids)
	b.applied.Store(index)
	return nil
}

// Rebuild implements fsm.Index.
func (b *blobWatch) Rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error {
	var ids []watchlist.BlobID
	for e, err := range entries {
		if err != nil {
			return err
		}
		ids = replica.AppendPhotos(ids, e, b.own)
	}
	b.listed = ids
	b.applied.Store(index)
	return nil
}

// Restored implements fsm.Restored.
func (b *blobWatch) Restored() error {
	ids, err := b.exhibits()
	if err != nil {
		return err
	}
	b.photos(append(ids, b.listed...))
	b.listed = nil
	return nil
}

// Outlined implements fsm.Outlined: photos alone count.
func (b *blobWatch) Outlined() bool { return true }

// Decided implements fsm.Calibrated: a node keeps every calibration that was ever
// in force.
func (b *blobWatch) Decided(history []watchlist.CalibrationDecision) {
	b.want(watchlist.Map(history, func(d watchlist.CalibrationDecision) watchlist.BlobID { return d.File }))
}

// Applied implements fsm.Index.
func (b *blobWatch) Applied() uint64 { return b.applied.Load() }

// photos asks for photos, where they are to be here.
func (b *blobWatch) photos(ids []watchlist.BlobID) {
	if len(ids) > 0 && !b.remote() {
		b.want(ids)
	}
}

func (b *blobWatch) want(ids []watchlist.BlobID) {
	if len(ids) == 0 {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.store == nil {
		b.early = append(b.early, ids...)
		return
	}
	b.store.Want(ids...)
}

// attach gives the store, once it is open.
func (b *blobWatch) attach(s *blob.Store) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.store = s
	s.Want(b.early...)
	b.early = nil
}
