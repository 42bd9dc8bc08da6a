package stop

import (
	"slices"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/stop/casefile"
	"vigie/watchlist/stop/lifecycle"
)

func findPlace(s *casefile.Stop) access.StopPlace {
	place := access.StopPlace{Entry: s.Alert.ID}
	if s.IsAbroad() {
		place.Partner = string(s.ID.Origin())
	}
	if a := s.Record; a != nil && lifecycle.IsAtPost(a) {
		place.EdgePost, _ = watchlist.SplitAccount(a.Encounter.By)
		place.Node = a.Encounter.Node
	}
	return place
}

// listBeforeRemoval returns the stops that the removal of a partner or an edge post would cut off from their alerts.
func (h *StopLister) listBeforeRemoval(c *request.Call, v access.Visibility, p client.ListStopsParams) (client.StopList, error) {
	if !account.Allowed(c.Caller.Principal, account.ClusterManage) {
		return client.StopList{}, request.Fail("forbidden")
	}
	list, err := h.ListAffectedStops(v, func(place access.StopPlace) bool {
		if p.Partner != "" {
			return place.Involves(p.Partner)
		}
		return place.EdgePost == p.EdgePost
	})
	for _, stop := range list.Items {
		c.RecordSubject(watchlist.EntryID(stop.EntryId), stop.OnDocument)
	}
	return list, err
}

// ListAffectedStops returns some of the open stops, as far as a reader may see them. The caller audits that.
func (h *StopLister) ListAffectedStops(v access.Visibility, isAffected func(access.StopPlace) bool) (client.StopList, error) {
	own := h.Node.Cluster.Origin()
	cases, errCases := h.Source.readAll(false)
	stops := watchlist.FlatMap(cases, func(found *casefile.File) []*casefile.Stop { return found.Stops })
	slices.SortFunc(stops, casefile.CompareStops)

	list := client.StopList{Items: []client.Stop{}}
	for _, s := range stops {
		// After an ending, the post has the traveller until it has released him.
		isStopped := (s.IsOpen() && !s.IsOver()) || (s.Alert.Ended != "" && s.IsHeld())
		if !isStopped || !isAffected(findPlace(s)) {
			continue
		}
		if hidesStop(h.Access, v, s, own.Country) {
			list.Hidden++
			continue
		}
		var compared *watchlist.Entry
		if s.Record != nil {
			compared = s.Record.Compared
		}
		list.Items = append(list.Items, convertOpenStop(s, access.NameAlert(v, s.Alert, compared), h.Now().UnixMilli()))
	}
	return list, errCases
}

// hidesStop reports whether a reader of this country must not learn of a stop.
func hidesStop(filter *access.Filter, v access.Visibility, s *casefile.Stop, own watchlist.Country) bool {
	switch {
	case s.Record != nil:
		return filter.HidesRecord(v, s.Record)
	case s.Alert.Report != nil:
		return !v.SeesReport(s.Alert.Report)
	}
	return filter.HidesEntry(v, s.Alert.ID, own)
}
