package list

import (
	"encoding/json"
	"errors"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// ListUnfinished returns the imports of a list that have left something to decide, as of now: an entry that has ended since is decided.
func (s *Imports) ListUnfinished(source *watchlist.ListSource) ([]listfile.Unfinished, error) {
	var settings struct {
		Unfinished string `json:"unfinished"`
	}
	if err := json.Unmarshal(source.Settings, &settings); err != nil {
		return nil, err
	}
	all, failed := listfile.ReadUnfinished(settings.Unfinished)
	now := s.Cluster.Now().UnixMilli()
	for i := range all {
		all[i].Gone = slices.DeleteFunc(all[i].Gone, func(d listfile.Departure) bool {
			e, err := s.Registry.FindEntry(d.Entry)
			failed = errors.Join(failed, err)
			return err == nil && (e == nil || e.Ended(now) || !SameOwner(s.Cluster, e.Origin, source.Owner))
		})
	}
	return listfile.DropFinished(all), failed
}
