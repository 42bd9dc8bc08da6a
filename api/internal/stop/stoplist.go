package stop

import (
	"context"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/stop/casefile"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// maxEnded is the most ended stops that are listed without being a task, since each names an entry and counts as browsing.
	maxEnded = 20
	// sightingIsNews is how long a sighting stands among the owner's tasks of the day, in milliseconds.
	sightingIsNews int64 = 72 * 3600 * 1000
)

// StopLister lists the stops and the tasks of an owner, over all his cases.
type StopLister struct {
	*request.Env
	Access *access.Filter
	Source *CaseSource
}

// ownersStops are the stops on the entries of one service, the newest first.
type ownersStops struct {
	open, ended, listAgain []*casefile.Stop
}

// ListStops lists who waits or is held on the entries of the caller's service, and whom it must list again.
func (h *StopLister) ListStops(ctx context.Context, req gen.ListStopsRequestObject) (gen.ListStopsResponseObject, error) {
	c, entry := request.CallOf(ctx), watchlist.EntryID(req.Params.EntryId)
	v, err := h.Access.BeginRead(ctx, false, req.Params.MinIndex)
	if err != nil {
		return nil, err
	}
	if req.Params.Partner != "" || req.Params.EdgePost != "" {
		list, err := h.listBeforeRemoval(c, v, req.Params)
		return gen.ListStops200JSONResponse(list), err
	}
	own, err := h.readOwn(c, entry)
	if err != nil {
		return nil, err
	}

	now := h.Now().UnixMilli()
	if ticket := req.Params.Ticket; ticket != "" {
		for _, list := range []*[]*casefile.Stop{&own.open, &own.ended, &own.listAgain} {
			*list = slices.DeleteFunc(*list, func(s *casefile.Stop) bool { return s.Ticket != ticket })
		}
	} else if entry == "" {
		own.open = slices.DeleteFunc(own.open, (*casefile.Stop).IsOver)
	}
	listed := 0
	own.ended = slices.DeleteFunc(own.ended, func(s *casefile.Stop) bool {
		listed++
		return listed > maxEnded && !hasTask(s, casefile.TaskEscaped, now)
	})
	list := own.convert(now, func(s *casefile.Stop, out *client.Stop) {
		c.RecordSubject(s.Alert.ID, s.IsOnDocument)
		out.EntryName, out.Warnings = access.VisibleName(v, s.Alert.Entry), h.Source.Records.ListMarks(c, v, s)
	})
	return gen.ListStops200JSONResponse(list), nil
}

// ListTasks returns the stops that wait for the caller's service, and its latest sightings, without names.
func (h *StopLister) ListTasks(c *request.Call) (client.StopList, error) {
	own, err := h.readOwn(c, "")
	now := h.Now().UnixMilli()
	own.open = slices.DeleteFunc(own.open, func(s *casefile.Stop) bool { return len(s.ListTasks(now)) == 0 })
	own.ended = slices.DeleteFunc(own.ended, func(s *casefile.Stop) bool {
		isNews := (s.Outcome == casefile.Seen || s.Outcome == casefile.ObjectSeen) && s.IsRecent(sightingIsNews, now)
		return !isNews && !hasTask(s, casefile.TaskEscaped, now)
	})
	v := h.Access.VisibilityOf(c)
	return own.convert(now, func(s *casefile.Stop, out *client.Stop) { out.Warnings = h.Source.Records.ListMarks(c, v, s) }), err
}

// IsSomebodyStopped reports whether somebody waits, is held or was handed over on an entry.
func (h *StopLister) IsSomebodyStopped(entry watchlist.EntryID) (bool, error) {
	found, err := h.Source.readPerson(entry)
	return slices.ContainsFunc(found.Stops, func(s *casefile.Stop) bool { return s.Alert.ID == entry && s.IsOpen() }), err
}

// readOwn returns the stops on the entries of the caller's service, or on one of them unless entry is "".
func (h *StopLister) readOwn(c *request.Call, entry watchlist.EntryID) (own ownersStops, err error) {
	service := h.Access.Owner(c)
	var cases []*casefile.File
	if entry == "" {
		cases, err = h.Source.readAll(true)
	} else {
		var one personCase
		one, err = h.Source.readPerson(entry)
		cases = append(cases, one.File)
	}
	add := func(list *[]*casefile.Stop, s *casefile.Stop) {
		isOwn := false
		if err == nil && (entry == "" || entry == s.Alert.ID) {
			isOwn, err = h.Source.isOwnedBy(&s.Alert, service)
		}
		if isOwn {
			*list = append(*list, s)
		}
	}

	now := h.Now().UnixMilli()
	for _, found := range cases {
		for _, s := range found.Stops {
			if s.IsOpen() {
				add(&own.open, s)
			}
			if s.HasEnded() && s.IsRecent(watchlist.WatchHit, now) {
				add(&own.ended, s)
			}
		}
		for _, task := range found.Tasks {
			if task.Kind == casefile.TaskListAgain {
				add(&own.listAgain, task.Stop)
			}
		}
	}
	for _, list := range [][]*casefile.Stop{own.open, own.ended, own.listAgain} {
		slices.SortFunc(list, casefile.CompareStops)
	}
	return own, err
}

// convert returns the list of the API. complete adds what depends on the reader.
func (own *ownersStops) convert(now int64, complete func(*casefile.Stop, *client.Stop)) client.StopList {
	list := client.StopList{Items: []client.Stop{}, ListAgain: []client.Stop{}}
	for _, s := range own.open {
		out := convertOpenStop(s, "", now)
		complete(s, &out)
		list.Items = append(list.Items, out)
	}
	for _, s := range own.ended {
		out := convertStop(s, "")
		complete(s, &out)
		out.Measure, out.Task = client.Measure(s.Measure), hasTask(s, casefile.TaskEscaped, now)
		out.Free, out.Escaped = s.Measure == watchlist.MeasureReleased, s.Outcome == casefile.Escaped
		list.Ended = append(list.Ended, out)
	}
	for _, s := range own.listAgain {
		out := convertStop(s, "")
		complete(s, &out)
		out.Task, out.Free, out.Escaped = true, s.Outcome != casefile.RuledOut, s.Outcome == casefile.Escaped
		list.ListAgain = append(list.ListAgain, out)
	}
	return list
}

func hasTask(s *casefile.Stop, kind casefile.TaskKind, now int64) bool {
	return slices.Contains(s.ListTasks(now), kind)
}

func convertOpenStop(s *casefile.Stop, name string, now int64) client.Stop {
	out := convertStop(s, name)
	// A release from before the record was opened again says nothing of where the traveller is now.
	if lifecycle.IsCustody(s.Measure) {
		out.Measure = client.Measure(s.Measure)
	}
	out.Held, out.ToCheck = s.IsHeld(), wire.AdviceOut(s.DescribeCheck(now))
	out.CallsOwner, out.HeldTwice = s.CallsOwner, s.IsHeldTwice
	out.Task = s.IsHeldTwice || out.ToCheck != client.Advice{} || hasTask(s, casefile.TaskEndOrKeep, now)
	return out
}

func convertStop(s *casefile.Stop, name string) client.Stop {
	e := s.Alert.Entry
	out := client.Stop{
		Id: string(s.ID), EntryId: string(s.Alert.ID), EntryName: name, PersonId: string(s.FindPerson()),
		Outcome: client.StopOutcome(s.Outcome), Post: s.Post, Ticket: s.Ticket, At: wire.TimeAt(s.At), Since: wire.TimeAt(s.Since),
		InFavour: wire.InFavourOut(s.Results), Title: wire.AdviceOut(s.Describe()),
		Erased: e == nil && s.Alert.Report == nil, Specimen: e != nil && e.Specimen, OnDocument: s.IsOnDocument,
	}
	if country := s.ID.Origin(); country != s.Alert.ID.Origin() {
		out.Partner = string(country)
	}
	return out
}
