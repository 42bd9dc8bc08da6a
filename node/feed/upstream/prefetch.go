package upstream

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// An owner logs each photo that is fetched, which would tell it when somebody is stopped. So the photos of a partner that goes
// through this country's bureau are fetched as they are listed, and never because somebody looks. That goes for entries that are not in
// force here too: a photo that is never fetched would show a refusal.

// prefetchSource stands for the partner among the sources of a photo that nobody has asked for.
const prefetchSource = "prefetch/"

// prefetchRetry is after how long the photos of an unchanged list are looked at again.
const prefetchRetry = time.Minute

func (s *Service) readPolicy() (*sharing.Policy, error) {
	decisions, err := registry.SharingDecisions.List(s.Cluster.Registry())
	if err != nil || len(decisions) == 0 {
		return new(sharing.Policy), err
	}
	return &decisions[len(decisions)-1].Policy, nil
}

// checkMayAsk fails with watchlist.ErrNotFound if an entry's owner must not learn that somebody looks at its photo.
func (s *Service) checkMayAsk(e watchlist.EntryID) error {
	policy, policyErr := s.readPolicy()
	end, endErr := s.Cluster.Registry().AlertEnd(e)
	if terms := policy.FindTerms(e.Origin()); terms.Bureau != "" || terms.Paused || end.Block != "" {
		return fmt.Errorf("the partner is not asked for this photo: %w", watchlist.ErrNotFound)
	}
	return errors.Join(policyErr, endErr)
}

// prefetchPhotos runs on the leader until ctx ends.
func (s *Service) prefetchPhotos(ctx context.Context) {
	lookedAt := map[watchlist.Country]string{}
	for pause := time.Second; wait.Beat(ctx, pause); {
		pause = time.Second
		lists := s.Cluster.Replica.FSM.Received()
		if len(lists) == 0 || !s.Cluster.LeadsSettled() {
			continue
		}
		policy, err := s.readPolicy()
		for _, r := range lists {
			version := fmt.Sprint(policy.Version, r.Bytes, r.Disclosed, time.Now().Truncate(prefetchRetry).Unix())
			if policy.FindTerms(r.Origin).Bureau == "" || lookedAt[r.Origin] == version {
				continue
			}
			lookedAt[r.Origin] = version
			began := time.Now()
			missing, listErr := s.listMissingPhotos(r.Origin)
			pause += 50 * time.Since(began) // A long list must not keep a core busy.
			err = errors.Join(err, listErr, s.fetchPhotos(ctx, missing))
		}
		if err != nil && ctx.Err() == nil {
			s.Log.Debug("a partner's photos could not all be fetched ahead; it is tried again", "error", err)
		}
	}
}

func (s *Service) listMissingPhotos(partner watchlist.Country) (map[watchlist.BlobID]watchlist.EntryID, error) {
	v, err := s.Cluster.Registry().View()
	if err != nil {
		return nil, err
	}
	defer v.Close()
	missing, err := v.BlockedPhotos(partner)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(missing, func(photo watchlist.BlobID, _ watchlist.EntryID) bool { return s.Cluster.Blobs.Has(photo) })
	for r, err := range v.WalkFrom(registry.WalkEntries, string(partner)) {
		if err != nil || r.Entry.ID.Origin() != partner {
			return missing, err
		}
		disclosed, err := registry.DisclosedEntries.Get(v, r.Entry.ID)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return missing, err
		}
		photos := disclosed.ListPhotos()
		for _, f := range r.Entry.Faces {
			photos = append(photos, f.Photo)
		}
		for _, photo := range photos {
			if photo != "" && !s.Cluster.Blobs.Has(photo) {
				missing[photo] = r.Entry.ID
			}
		}
	}
	return missing, nil
}

// fetchPhotos gives up after a few failures. The next try takes the photos in another order.
func (s *Service) fetchPhotos(ctx context.Context, photos map[watchlist.BlobID]watchlist.EntryID) error {
	var failures []error
	for id, e := range photos {
		if _, err := s.Cluster.Blobs.GetFrom(ctx, id, prefetchSource+watchlist.NodeID(e)); err != nil {
			failures = append(failures, err)
		}
		if len(failures) == 10 {
			break
		}
	}
	return errors.Join(failures...)
}
