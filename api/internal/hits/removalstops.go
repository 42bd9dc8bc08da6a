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

// listBeforeRemoval returns the stops that the removal of a partner or an edge post would cut off from their alerts.
func (h *Overview) listBeforeRemoval(c *request.Call, v access.Visibility, p gen.ListStopsParams) (gen.StopList, error) {
	list := gen.StopList{Items: []gen.Stop{}}
	if !auth.Allowed(c.Caller.Principal, auth.ClusterManage) {
		return list, request.Fail("forbidden")
	}
	own, errOwn := h.Access.Cluster.Origin()
	stops, errStops := h.collectStops("", h.Now().UnixMilli())
	for _, stop := range stops {
		if stop.isOver || !stop.dependsOn(p) {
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
		c.RecordSubject(stop.alert.ID, false)
		list.Items = append(list.Items, stop.Stop)
	}
	slices.SortFunc(list.Items, compareStops)
	return list, errors.Join(errOwn, errStops)
}

// dependsOn reports whether a stop involves the partner, or is still at the edge post, that a request names.
func (s *ownerStop) dependsOn(p gen.ListStopsParams) bool {
	if p.Partner != "" {
		return s.Partner == p.Partner || string(s.alert.ID.Origin()) == p.Partner
	}
	if s.record == nil {
		return false
	}
	post, _ := watchlist.SplitAccount(s.record.Encounter.By)
	return post == p.EdgePost && lifecycle.IsAtPost(s.record)
}
