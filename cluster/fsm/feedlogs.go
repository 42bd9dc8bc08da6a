package fsm

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"iter"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// listSharers returns the feeds that have the log of f, with f itself.
func (p publishing) listSharers(f *outFeed) (sharers []*outFeed) {
	log := f.LogID()
	for _, other := range p.feeds {
		isSharer := !other.Ended && other.LogID() == log
		if other == f || isSharer {
			sharers = append(sharers, other)
		}
	}
	return sharers
}

// eachLog yields one feed of each log that is being published.
func (p publishing) eachLog() iter.Seq[*outFeed] {
	return func(yield func(*outFeed) bool) {
		var seen []uint64
		for _, f := range p.feeds {
			log := f.LogID()
			if f.publisher == nil || slices.Contains(seen, log) {
				continue
			}
			seen = append(seen, log)
			if !yield(f) {
				return
			}
		}
	}
}

func (p publishing) listRecords() []registry.Feed {
	return watchlist.Map(p.feeds, func(f *outFeed) registry.Feed { return f.Feed })
}

// followLog makes f stand where another feed of its log stands.
func (f *outFeed) followLog(other *registry.Feed) {
	f.Log = registry.FeedLog{ID: other.LogID(), Layers: other.ListLayers(), Swept: other.Log.Swept}
	f.Size, f.Frontier, f.Live = other.Size, other.Frontier, other.Live
	f.Walk, f.WalkAfter, f.Opening = other.Walk, other.WalkAfter, other.Opening
	f.Index, f.Issued = other.Index, other.Issued
	f.changed = true
}

// updateSharers must follow each change of the log of f.
func (p publishing) updateSharers(f *outFeed) {
	log := f.LogID()
	for _, other := range p.feeds {
		if other != f && !other.Ended && other.LogID() == log {
			other.followLog(&f.Feed)
		}
	}
}

// nameLayer returns the number of a new layer of f.
func (s *step) nameLayer(f *outFeed) uint64 {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %d %d %v", f.ID, s.index, s.now, f.Size, f.ListLayers()))
	return binary.BigEndian.Uint64(sum[:])
}

// splitLog gives each of the leaving feeds, which share one log, a log of its own with the same leaves.
func (s *step) splitLog(leaving ...*outFeed) {
	sharers := s.listSharers(leaving[0])
	if len(sharers) == 1 {
		return
	}
	var remaining registry.FeedLog
	for _, f := range sharers {
		top := s.nameLayer(f)
		log := registry.FeedLog{ID: top, Layers: append([]uint64{top}, f.ListLayers()...), Swept: f.Log.Swept}
		if !slices.Contains(leaving, f) {
			if remaining.Layers == nil {
				remaining = log
				remaining.ID = f.LogID()
			}
			log = remaining
		}
		f.Log, f.changed = log, true
	}
}

// enterLog puts f on the log of another feed, or on an empty log if that is nil. Its content key becomes the next leaf there.
func (s *step) enterLog(f *outFeed, other *registry.Feed, keys command.FeedKeys) error {
	trim := registry.FeedTrim{}
	if other == nil {
		layer := s.nameLayer(f)
		log := registry.FeedLog{ID: layer, Layers: []uint64{layer}}
		other = &registry.Feed{Log: log, Frontier: [][]byte{}, Walk: registry.WalkEntries, Opening: true, Bodies: f.Bodies}
	} else {
		var err error
		if trim, err = s.tx.LogTrim(other, s.listRecords()); err != nil {
			return err
		}
	}
	trim.Feed = f.ID
	if err := s.tx.PutFeedTrim(trim); err != nil {
		return err
	}
	f.FormerLayers = slices.Concat(f.FormerLayers, f.ListLayers())
	f.followLog(other)
	f.Bodies, f.Entered = other.Bodies, other.Size
	f.Keys = command.FeedKeys{} // The leaf of its last key is in the former log.
	return s.rekey(f, keys)
}

// restartFeed puts a feed of which its post has fetched nothing on a log of the bodies that the post reads.
func (s *step) restartFeed(f *outFeed, bodies uint8) error {
	leaf, err := s.tx.FeedLeaf(&f.Feed, f.KeyAt)
	if err != nil {
		return err
	}
	keys := f.Keys
	keys.Wrapped = leaf.Wrapped
	common := registry.FindCommonLog(s.listRecords(), bodies)
	f.Bodies, f.BodiesAt = bodies, s.now
	return s.enterLog(f, common, keys)
}

// moveFeed moves a post that holds all its leaves to the log of the other posts. That takes a new epoch, in which the post fetches the
// records whose leaves differ.
func (s *step) moveFeed(c *command.FeedRekey) (command.Result, error) {
	f := s.findFeed(c.Keys.Feed)
	if f == nil || f.ID.Post() == "" {
		return refused(command.NotFound)
	}
	common := registry.FindCommonLog(s.listRecords(), f.BodyVersion())
	isAsAsked := f.Size == c.MoveAt && c.Keys.Epoch == f.Epoch+1 && c.Keys.Generation == f.Keys.Generation+1
	hasTarget := common != nil && common.LogID() != f.LogID() && common.Walk == ""
	if !isAsAsked || !hasTarget || !soundKeys(&c.Keys) || f.UnconfirmedAt != 0 {
		return refused(command.Conflict)
	}
	f.Fork, f.Lost = &feed.Fork{Epoch: f.Epoch, Root: feed.EmptyRoot()}, nil
	f.Epoch++
	return command.Result{Code: command.OK, More: true}, s.enterLog(f, common, c.Keys)
}

// deleteLayers deletes a part of those layers that no feed uses. All are gone if room is left.
func (s *step) deleteLayers(layers []uint64, room *int) error {
	for _, layer := range layers {
		if slices.ContainsFunc(s.feeds, func(f *outFeed) bool { return !f.Ended && slices.Contains(f.ListLayers(), layer) }) {
			continue
		}
		n, err := s.tx.TrimFeed(&registry.Feed{Log: registry.FeedLog{Layers: []uint64{layer}}}, *room)
		*room -= n
		if err != nil {
			return err
		}
	}
	return nil
}

// compactLog deletes the layers that f has left, and merges its top layers once no other log rests on them. It reports whether there is
// more to do.
func (s *step) compactLog(f *outFeed, room *int) (more bool, err error) {
	if len(f.FormerLayers) > 0 {
		if err := s.deleteLayers(f.FormerLayers, room); err != nil || *room == 0 {
			return true, err
		}
		f.FormerLayers = nil
	}
	layers := f.Log.Layers
	restsOnSecond := func(other *outFeed) bool {
		return !other.Ended && other.LogID() != f.LogID() && slices.Contains(other.ListLayers(), layers[1])
	}
	if len(layers) < 2 || slices.ContainsFunc(s.feeds, restsOnSecond) {
		return false, nil
	}
	n, err := s.tx.MergeLayer(layers[0], layers[1], *room)
	*room -= n
	if *room > 0 {
		f.Log.Layers = layers[1:]
		s.updateSharers(f)
	}
	return true, err
}

// forgetSeeds deletes the seeds of a record from the hidden layers of all logs, once no post's log shows it any more. Until then a log
// needs them to serve the record: it may wait for the keys of a new epoch, or not have looked at the record yet.
func (s *step) forgetSeeds(record string) error {
	hasHiddenLayers := func(f *outFeed) bool { return !f.Ended && len(f.Log.Layers) > 1 }
	if !slices.ContainsFunc(s.feeds, hasHiddenLayers) {
		return nil
	}
	// Records are published from the first feed on, so the last is the likeliest to show this one still.
	for _, f := range slices.Backward(s.feeds) {
		if f.Ended || f.ID.Post() == "" {
			continue
		}
		if last, _, _, err := s.lastLeaf(f, record); err != nil || last.Live() {
			return err
		}
	}
	for f := range s.eachLog() {
		if err := s.tx.ForgetSeeds(&f.Feed, record); err != nil {
			return err
		}
	}
	return nil
}
