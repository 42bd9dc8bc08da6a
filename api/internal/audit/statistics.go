package audit

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/list/exportfile"
)

// CountPage is how many records of verdicts are read at a time.
const CountPage = 1000

// GetStatistics sums over all nodes. The numbers are rounded so that they give nobody away, unless the caller asks for
// exact ones.
func (h *Handler) GetStatistics(ctx context.Context, req gen.GetStatisticsRequestObject) (gen.GetStatisticsResponseObject, error) {
	c, exact := request.CallOf(ctx), req.Params.Exact
	if exact && !account.Allowed(c.Caller.Principal, account.StatisticsExact) {
		c.RecordDenial()
		const detail = "Exact counts are for supervisors and administrators of the service that runs the cluster. Ask without exact."
		return nil, request.FailDetail("forbidden", detail)
	}
	now := h.Now().UTC()
	month := req.Params.Month
	if month != "" && (req.Params.Since != "" || req.Params.Period == client.GetStatisticsParamsPeriodYear) {
		return nil, request.FailDetail("invalid_request", "Ask for one month, or for the periods since a month, and not for both.")
	}
	since, digits := cmp.Or(month, req.Params.Since), len("2006-01")
	if since == "" {
		since = time.Date(now.Year(), now.Month()-11, 1, 0, 0, 0, 0, time.UTC).Format("2006-01")
	}
	if req.Params.Period == client.GetStatisticsParamsPeriodYear {
		digits = len("2006")
	}
	searches, counted, err := h.Node.Evidence.Searches(ctx)
	if err != nil {
		return nil, err
	}
	c.SetStamp(h.Node.Consensus.Stamp())
	sums, err := h.sumTallies(searches, since[:digits], digits)
	if err != nil {
		return nil, err
	}
	out := client.Statistics{RoundedTo: watchlist.CountStep, Complete: true, Rows: []client.StatisticsRow{}, Nodes: []client.CountedNode{}}
	if exact {
		out.RoundedTo, c.Event.Changes = 1, []string{"exact"}
	}
	for _, t := range sums {
		switch {
		case month != "" && t.Month != month:
		case t.Service == everyOffice:
			out.Rows = append(out.Rows, rowOut(t, now, exact))
		default:
			row := rowOut(t, now, exact)
			row.Service = t.Service
			out.ByService = append(out.ByService, row)
		}
	}
	names := h.Node.Cluster.Status().MapNames()
	for _, n := range counted {
		row := client.CountedNode{Id: string(n.Node), Name: cmp.Or(n.Post, names[n.Node]), Complete: n.Now, EdgePost: n.Post != ""}
		if !n.Now {
			out.Complete = false
			row.CountedUntil = wire.OptionalTime(n.Until)
		}
		out.Nodes = append(out.Nodes, row)
	}
	slices.SortFunc(out.Nodes, func(a, b client.CountedNode) int { return cmp.Compare(a.Name, b.Name) })
	if req.Params.Format != "" {
		return writeFigures(&out, exportfile.Format(req.Params.Format), cmp.Or(req.Params.Language, "fr"), now)
	}
	return gen.GetStatistics200JSONResponse(out), nil
}

// everyOffice stands for a sum over all posts or all services. None is called so, and it sorts after all.
const everyOffice = "\U0010FFFF"

// periodSum is what happened in one period, at one post or at all, and in one service or in all.
type periodSum struct {
	watchlist.Tally
	travellers client.TravellerCounts
}

// sumTallies adds up searches and verdicts from the period since on, per period, post and service, and over all posts and all
// services. The first digits characters of a month name its period.
func (h *Handler) sumTallies(searches []watchlist.Tally, since string, digits int) ([]*periodSum, error) {
	type place struct{ period, post, service string }
	sums := map[place]*periodSum{}
	posts, services := postNames{}, postNames{}
	add := func(t watchlist.Tally, stops ...stopOutcome) {
		period := t.Month[:min(digits, len(t.Month))]
		if period < since {
			return
		}
		post, service := posts.unifySpelling(t.Post), services.unifySpelling(t.Service)
		for _, at := range []place{
			{period, post, service}, {period, post, everyOffice}, {period, everyOffice, service}, {period, everyOffice, everyOffice},
		} {
			if sums[at] == nil {
				sums[at] = &periodSum{Tally: watchlist.Tally{Month: period, Post: at.post, Service: at.service}}
			}
			sums[at].Add(t)
			for _, s := range stops {
				s.countIn(&sums[at].travellers)
			}
		}
	}
	for _, t := range searches {
		add(t)
	}
	stops, verdicts := stopOutcomes{}, stopTallies{}
	seen := map[watchlist.AdjudicationID]bool{} // one that changes meanwhile comes again
	serviceOf := map[string]string{}            // by account, for the records that name no service
	for q := (watchlist.AdjudicationQuery{Limit: CountPage}); ; {
		list, err := h.Node.Registry.Adjudications(q)
		if err != nil {
			return nil, err
		}
		for i := range list {
			if a := &list[i]; !seen[a.ID] {
				seen[a.ID] = true
				if _, isNamed := serviceOf[a.Encounter.By]; a.Service == "" && !isNamed {
					serviceOf[a.Encounter.By] = h.Access.NameService(a.Encounter.By)
				}
				a.Service = cmp.Or(a.Service, serviceOf[a.Encounter.By])
				stops.add(a)
				verdicts.add(a)
			}
		}
		if len(list) < CountPage {
			break
		}
		last := &list[len(list)-1]
		q.From = watchlist.AdjudicationPlace{Index: last.Index, Place: last.Place}
	}
	for _, t := range verdicts {
		add(t.Tally)
	}
	for _, s := range stops {
		add(watchlist.Tally{Month: watchlist.MonthOf(s.at), Post: s.post, Service: s.service}, s)
	}
	out := slices.SortedFunc(maps.Values(sums), func(a, b *periodSum) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), cmp.Compare(a.Post, b.Post), cmp.Compare(a.Service, b.Service))
	})
	return out, nil
}

// tallyRecord counts a record. One from before feature level 12 says only by its extract that it is an exercise.
func tallyRecord(a watchlist.Adjudication) (watchlist.Tally, bool) {
	a.Specimen = a.Specimen || (a.Compared != nil && a.Compared.Specimen)
	return watchlist.TallyVerdict(&a)
}

func rowOut(t *periodSum, now time.Time, exact bool) client.StatisticsRow {
	round, within := func(n uint64) int64 { return int64(watchlist.RoundCount(n)) }, t.DecidedWithin
	if exact {
		round, within = func(n uint64) int64 { return int64(n) }, t.DecisionTime
	}
	out := client.StatisticsRow{
		Period: t.Month, Post: t.Post, Running: t.Month == now.Format("2006-01")[:len(t.Month)],
		Searches: round(t.Searches), Leads: round(t.Leads), Possible: round(t.Possible),
		Confirmed: round(t.Confirmed), NotSamePerson: round(t.NotSamePerson), Inconclusive: round(t.Inconclusive),
		Specimens:   round(t.Specimens),
		HalfWithinS: int(within(0.5).Seconds()), NineTenthsWithinS: int(within(0.9).Seconds()),
	}
	out.Travellers, out.TravellersUnknown = travellersOut(t, now, round)
	if t.Post == everyOffice {
		out.Post, out.AllPosts = "", true
	}
	return out
}
