package hits

import (
	"errors"
	"slices"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

func (s *ownerStop) findPlace() access.StopPlace {
	place := access.StopPlace{Entry: s.alert.ID, Partner: s.Partner}
	if s.record == nil {
		return place
	}
	place.Partner = ""
	if lifecycle.IsAtPost(s.record) {
		place.EdgePost, _ = watchlist.SplitAccount(s.record.Encounter.By)
		place.Node = s.record.Encounter.Node
	}
	return place
}

// listBeforeRemoval returns the stops that the removal of a partner or an edge post would cut off from their alerts.
func (h *Overview) listBeforeRemoval(c *request.Call, v access.Visibility, p gen.ListStopsParams) (gen.StopList, error) {
	if !auth.Allowed(c.Caller.Principal, auth.ClusterManage) {
		return gen.StopList{}, request.Fail("forbidden")
	}
	list, err := h.ListAffectedStops(v, func(place access.StopPlace) bool {
		if p.Partner != "" {
			return place.Involves(p.Partner)
		}
		return place.EdgePost == p.EdgePost
	})
	for _, stop := range list.Items {
		c.RecordSubject(watchlist.EntryID(stop.EntryId), false)
	}
	return list, err
}

// ListAffectedStops returns some of the open stops, as far as a reader may see them. The caller audits that.
func (h *Overview) ListAffectedStops(v access.Visibility, isAffected func(access.StopPlace) bool) (gen.StopList, error) {
	list := gen.StopList{Items: []gen.Stop{}}
	own, errOwn := h.Access.Cluster.Origin()
	stops, errStops := h.collectStops("", h.Now().UnixMilli())
	for _, stop := range stops {
		if stop.isOver || !isAffected(stop.findPlace()) {
			continue
		}
		isHidden := h.Access.HidesEntry(v, stop.alert.ID, own.Country)
		var compared *watchlist.Entry
		if stop.record != nil {
			isHidden, compared = h.Access.HidesRecord(v, stop.record), stop.record.Compared
		}
		if isHidden {
			list.Hidden++
			continue
		}
		stop.EntryName = access.NameAlert(v, stop.alert, compared)
		list.Items = append(list.Items, stop.Stop)
	}
	slices.SortFunc(list.Items, compareStops)
	return list, errors.Join(errOwn, errStops)
}
