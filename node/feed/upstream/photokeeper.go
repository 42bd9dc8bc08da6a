package upstream

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
)

const (
	// A photo that the home lacks is asked for again after firstRetry, and then after four times as long each time, up to lastRetry.
	firstRetry = 15 * time.Second
	lastRetry  = 6 * time.Hour
	// photosPerUpdate is how many photos are fetched over one connection, before newly listed ones get their turn.
	photosPerUpdate = 200
)

// PhotoKeeper makes the copies follow the list. Set every exported field first. Update is for one goroutine, the rest for any.
type PhotoKeeper struct {
	Store    *PhotoStore
	Registry *registry.Store
	Country  watchlist.Country
	// MayFetch reports whether link and disk have nothing more important to do.
	MayFetch func() bool
	Connect  func() (SmallPhotos, error)
	// ListAtPost returns the records whose travellers are still at the post, or false while they are not known.
	ListAtPost func() ([]watchlist.Adjudication, bool)

	inventory     *inventory
	foundDamage   atomic.Bool
	held, missing atomic.Int64
}

// Read returns the copy of an entry's photo, or nil.
func (k *PhotoKeeper) Read(e watchlist.EntryID, id watchlist.BlobID) []byte {
	photo, err := k.Store.Read(PhotoKey{e, id})
	if errors.Is(err, ErrPhotoDamaged) {
		k.foundDamage.Store(true)
	}
	return photo
}

// Count returns how many listed photos have a copy, and how many lack one.
func (k *PhotoKeeper) Count() (held, missing int) { return int(k.held.Load()), int(k.missing.Load()) }

// Update erases the copies that are no longer needed, and fetches some of those that are missing.
func (k *PhotoKeeper) Update(ctx context.Context) error {
	if err := k.followList(); err != nil {
		return err
	}
	if len(k.inventory.missing) == 0 || !k.MayFetch() {
		return nil
	}
	due := k.listDue()
	if len(due) == 0 {
		return nil
	}
	source, err := k.Connect()
	if err != nil {
		return err
	}
	defer source.Close()
	for _, key := range due {
		began := time.Now()
		if err := k.fetchCopy(ctx, source, key); err != nil {
			return err
		}
		// Resting for as long as the photo took leaves half of the link free for withdrawals and referrals.
		if err := wait.Sleep(ctx, time.Since(began)); err != nil {
			return err
		}
		if err := k.followList(); err != nil || !k.MayFetch() {
			return err
		}
	}
	return nil
}

func (k *PhotoKeeper) followList() (err error) {
	if k.foundDamage.Swap(false) || k.inventory == nil {
		k.inventory, err = takeInventory(k.Store, k.Registry)
	} else {
		err = k.inventory.followList(k.Registry)
	}
	if err != nil {
		k.inventory = nil
		return err
	}
	err = k.eraseUnlisted()
	k.held.Store(int64(len(k.inventory.held)))
	k.missing.Store(int64(len(k.inventory.missing)))
	return err
}

// eraseUnlisted spares the copies of entries on which somebody is held, because the handover page needs them.
func (k *PhotoKeeper) eraseUnlisted() error {
	if len(k.inventory.unlisted) == 0 {
		return nil
	}
	records, isKnown := k.ListAtPost()
	if !isKnown {
		return nil
	}
	isNeeded := map[watchlist.EntryID]bool{}
	for _, a := range records {
		isNeeded[a.Encounter.Entry], isNeeded[a.EntryID()] = true, true
	}
	for key := range k.inventory.unlisted {
		if isNeeded[key.Entry] {
			continue
		}
		if err := k.Store.erase(key.fileName()); err != nil {
			return err
		}
		delete(k.inventory.unlisted, key)
	}
	return nil
}

// listDue returns the photos to fetch next, the newest entries first. Partners' come last, since the home may have to ask for them.
func (k *PhotoKeeper) listDue() []PhotoKey {
	var own, foreign []PhotoKey
	now := time.Now()
	for key, r := range k.inventory.missing {
		switch {
		case now.Before(r.at):
		case key.Entry.Origin() == k.Country:
			own = append(own, key)
		default:
			foreign = append(foreign, key)
		}
	}
	newestFirst := func(a, b PhotoKey) int { return strings.Compare(string(b.Entry), string(a.Entry)) }
	slices.SortFunc(own, newestFirst)
	slices.SortFunc(foreign, newestFirst)
	due := slices.Concat(own, foreign)
	return due[:min(len(due), photosPerUpdate)]
}

func (k *PhotoKeeper) fetchCopy(ctx context.Context, source SmallPhotos, key PhotoKey) error {
	last, isMissing := k.inventory.missing[key]
	if !isMissing {
		return nil
	}
	photo, err := source.Fetch(ctx, key.Entry, key.Photo)
	if errors.Is(err, watchlist.ErrNotFound) {
		pause := min(max(4*last.pause, firstRetry), lastRetry)
		k.inventory.missing[key] = retry{time.Now().Add(pause), pause}
		return nil
	}
	if err != nil {
		return err
	}
	if err := k.Store.put(key, photo); err != nil {
		return err
	}
	k.inventory.markHeld(key)
	return nil
}
