package stop

import (
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"vigie/internal/wait"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// checkEvery is how often the follower looks whether the home has announced a change, and pruneEvery how often for old copies.
	checkEvery = 100 * time.Millisecond
	pruneEvery = time.Minute
	// maxRetryPause bounds the pause after a failed request. Each try costs the link a connection.
	maxRetryPause = time.Minute
)

// Follower keeps an edge post's copies up to date. It asks the home only when the feed's own poll has announced a change, so an
// idle post has no traffic for it. Set every exported field first; it is then safe for concurrent use.
type Follower struct {
	LocalConfig
	// Announced returns what the home said last of this post's records, or the zero value.
	Announced func() feedserve.RecordsMark
	// Fetch asks the home. It fails with watchlist.ErrNoLeader, at no cost, while the link is down.
	Fetch func(context.Context, feedserve.RecordsQuery) (feedserve.RecordsPage, error)
	// Return hands one part of the copies to a home that has gone back in time.
	Return func(context.Context, command.PostReturn) error

	fetching sync.Mutex
}

// Run follows the home until ctx ends. On a node that is no edge post it does nothing.
func (f *Follower) Run(ctx context.Context) {
	var prunedAt time.Time
	f.Pace.Repeat(ctx, checkEvery, maxRetryPause, func() error {
		if f.Home() == nil {
			return nil
		}
		err := f.followMark(ctx)
		if time.Since(prunedAt) > pruneEvery {
			prunedAt = time.Now()
			err = errors.Join(err, f.Copies.update(func(file *copiesFile) { file.prune(f.Now().UnixMilli()) }))
		}
		return wait.Ignore(err, watchlist.ErrNoLeader)
	}, func(err error) {
		f.Log.Warn("this post's copies of its records are not up to date; it is tried again", "error", err)
	})
}

func (f *Follower) followMark(ctx context.Context) error {
	mark := f.Announced()
	have := f.Copies.snapshot()
	switch isRemoved := f.Home().Removed; {
	case isRemoved && have.Served:
		return f.Copies.update(func(file *copiesFile) { *file = copiesFile{} })
	case isRemoved || mark.Epoch == 0:
		return nil
	case mark.Level != have.HomeLevel || (have.Served && have.OwnLevel != command.Level):
		// Copies that an earlier release has stored lack the fields that it did not know, so all are fetched again.
		f.fetching.Lock()
		defer f.fetching.Unlock()
		return f.Copies.update(func(file *copiesFile) {
			file.HomeLevel, file.OwnLevel = mark.Level, command.Level
			file.After = watchlist.AdjudicationPlace{}
		})
	case mark.Epoch != have.Epoch || have.After.Compare(watchlist.AdjudicationPlace{Index: mark.Index, Place: math.MaxUint32}) < 0:
		return f.CatchUp(ctx, mark.Index)
	}
	return nil
}

// CatchUp fetches and stores what has changed at home, at least up to the home's raft index minIndex.
func (f *Follower) CatchUp(ctx context.Context, minIndex uint64) error {
	f.fetching.Lock()
	defer f.fetching.Unlock()
	for {
		have := f.Copies.snapshot()
		query := feedserve.RecordsQuery{Epoch: have.Epoch, After: have.After, MinIndex: minIndex, WantsNames: true}
		page, err := f.Fetch(ctx, query)
		if errors.Is(err, feedserve.ErrReturnDue) {
			// The home's records would replace copies that may know more.
			if err = f.returnCopies(ctx); err == nil {
				page, err = f.Fetch(ctx, query)
			}
		}
		if err != nil {
			return err
		}
		err = f.Copies.update(func(file *copiesFile) { file.addPage(&page, f.Home().Post) })
		if err != nil || !page.More {
			return err
		}
	}
}

func (f *copiesFile) addPage(page *feedserve.RecordsPage, post string) {
	if page.Epoch != f.Epoch {
		clear(f.Sent) // A home that was restored has lost its attachments.
		for i := range f.Records {
			f.Records[i].Index = 0
		}
	}
	if !f.Served {
		f.OwnLevel = command.Level
	}
	f.Served, f.Epoch, f.After = true, page.Epoch, page.Next
	maps.Copy(f.Logins, page.Logins)
	maps.Copy(f.FullNames, page.FullNames)
	for _, a := range page.Records {
		useLocalAccounts(&a, post)
		f.Records = slices.DeleteFunc(f.Records, func(old watchlist.Adjudication) bool { return old.ID == a.ID })
		f.Records = append(f.Records, a)
	}
}

// useLocalAccounts names a post's accounts in a record as the post knows them.
func useLocalAccounts(a *watchlist.Adjudication, post string) {
	shorten := func(account *string) {
		if of, id := watchlist.SplitAccount(*account); of == post {
			*account = id
		}
	}
	shorten(&a.Encounter.By)
	shorten(&a.OverruledBy)
	for i := range a.Steps {
		shorten(&a.Steps[i].By)
	}
	for i := range a.FollowUps {
		shorten(&a.FollowUps[i].By)
	}
	for i := range a.Reviews {
		shorten(&a.Reviews[i].Measure.By)
		shorten(&a.Reviews[i].Reviewer.By)
	}
}
