package search

import (
	"context"
	"errors"
	"strconv"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// EntryImpact says what an entry does to the list. The audit event is a search's, with the entry as its subject.
func (h *Handler) EntryImpact(ctx context.Context, req gen.EntryImpactRequestObject) (gen.EntryImpactResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Purpose, c.Event.Reason, c.Event.Subject = watchlist.Purpose(in.Purpose), in.Reason, req.Entry
	c.Event.Entries = []watchlist.EntryID{watchlist.EntryID(req.Entry)}
	v, err := h.Access.BeginRead(ctx, true, 0)
	if err != nil {
		return nil, err
	}
	var forecast watchlist.AlertForecast
	if e, err := h.Node.Registry.Entry(watchlist.EntryID(req.Entry)); err == nil {
		if err := v.Require(c, e, sharing.All); err != nil {
			return nil, err
		}
		forecast = access.NewForecasts(h.Node.Matcher, v, h.Now()).ForEntry(e)
	}
	q := watchlist.ImpactQuery{
		Entry: watchlist.EntryID(req.Entry), Travellers: in.TravellersPerDay,
		Purpose: watchlist.Purpose(in.Purpose), Reason: in.Reason, Hidden: v.HiddenEntries(),
	}
	var out *watchlist.Impact
	search := func() (err error) {
		out, err = h.Matcher.Impact(ctx, q)
		return err
	}
	if err := h.Scheduler.Run(ctx, request.LongJobs, search); err != nil {
		return nil, err
	}
	c.SetStamp(out.Stamp)
	auditSearch(c, out.Query, out.Models, out.Point, out.SecondPoint)
	for _, x := range out.Alike {
		c.Event.Entries = append(c.Event.Entries, x.Entry.ID)
	}
	limited := v.LimitCandidates(c, out.Alike)
	answer := h.impactOut(out)
	if forecast.When != "" { // The matcher's ToAdd may rest on a slightly older list, and must not contradict the condition.
		answer.Alerts, answer.Displaced = client.AlertCondition(forecast.When), forecast.Displaced
		answer.ReliesOnWord, answer.AsNamesake = forecast.ReliesOnWord, forecast.AsNamesake
		answer.Indistinct, answer.ToAdd = len(forecast.ToAdd) > 0, watchlist.Map(forecast.ToAdd, wire.SettleOut)
	}
	access.ApplyLimits(answer.Alike, limited)
	return gen.EntryImpact200JSONResponse(answer), nil
}

func (h *Handler) impactOut(i *watchlist.Impact) client.Impact {
	now := h.Now()
	return client.Impact{
		QueryId: string(i.Query), Notice: wire.LeadNotice, EntryId: string(i.Entry),
		Revision: int64(i.Revision), Status: client.EntryStatus(i.Status),
		Faces: wire.Map(i.Faces, func(f watchlist.FaceImpact) client.FaceImpact {
			return client.FaceImpact{FaceId: f.Face, Comparable: f.Comparable, Fmr: wire.Finite(f.FMR), TypicalFmr: wire.Finite(f.Typical)}
		}),
		OperatingPoint: wire.PointOut(i.Point), SecondOperatingPoint: wire.SecondPointOut(i.SecondPoint),
		TravellersPerDay: wire.Finite(i.Travellers), AlertsPerDay: wire.Finite(i.Alerts), TypicalAlertsPerDay: wire.Finite(i.TypicalAlerts),
		Indistinct: len(i.ToAdd) > 0, ToAdd: watchlist.Map(i.ToAdd, wire.SettleOut), NameAlertsPerDay: wire.Finite(i.NameAlerts),
		Population: populationOut(&i.Population, i.Travellers),
		Alike:      wire.Map(i.Alike, func(c watchlist.Candidate) client.Candidate { return wire.CandidateOut(c, false, now) }),
		Duplicates: wire.Map(i.Duplicates(), func(id watchlist.EntryID) client.EntryId { return client.EntryId(id) }),
		Stamp:      wire.StampOut(i.Stamp), Models: wire.ModelsOut(i.Models), Truncated: i.Truncated,
	}
}

// populationDetails say what a state means and what to do.
var populationDetails = map[watchlist.PopulationState]string{
	watchlist.PopulationNone: "This node holds no population, so nothing is measured: " +
		"'vigie population build' makes one of people who agree, and match.population names it.",
	watchlist.PopulationUnreadable: "The population that this node should hold can't be used: see its log, or 'vigie doctor'.",
	watchlist.PopulationOtherModel: "The population's templates are another model's and are not compared: " +
		"build it anew from the photos, with --recipe for a node that has a second encoder.",
	watchlist.PopulationNoFace: "No search shows the entry by its faces: it has none that can be compared, " +
		"or is about a minor whom the search rules leave out.",
	watchlist.PopulationReplayed: "Counts are of the people in the population, each once, however many photos; a group says nothing of " +
		"travellers unlike it.",
}

// populationOut shows what the population says, at a traffic.
func populationOut(p *watchlist.PopulationImpact, travellers float64) client.PopulationImpact {
	out := client.PopulationImpact{
		State: client.PopulationImpactState(p.State), Detail: populationDetails[p.State], Digest: p.Digest, Model: p.Model, Basis: p.Basis,
		Groups: wire.Map(p.Groups, func(g watchlist.GroupImpact) client.GroupImpact { return groupOut(g, travellers) }),
	}
	out.CreatedAt = wire.OptionalTime(p.CreatedAt)
	if p.State == watchlist.PopulationReplayed {
		out.All = groupOut(p.All, travellers)
	}
	return out
}

func groupOut(g watchlist.GroupImpact, travellers float64) client.GroupImpact {
	return client.GroupImpact{
		Name: g.Name, Persons: g.Persons, Photos: g.Photos, Shown: g.Shown, MayBeThisPerson: g.MayBe,
		Rate: g.Rate, RateLow: g.Low, RateHigh: g.High,
		AlertsPerDay: wire.Finite(g.Rate * travellers), AlertsPerDayLow: wire.Finite(g.Low * travellers),
		AlertsPerDayHigh: wire.Finite(g.High * travellers),
	}
}

// ReplaySearch searches the faces of an earlier list again. The audit event is a search's, and its subject is the index that was
// asked for.
func (h *Handler) ReplaySearch(ctx context.Context, req gen.ReplaySearchRequestObject) (gen.ReplaySearchResponseObject, error) {
	c := request.CallOf(ctx)
	in := req.JSONBody
	if req.MultipartBody != nil {
		in = new(client.ReplayRequest)
		if err := h.Photos.ReadProbeForm(req.MultipartBody, "ReplayRequest", in, &in.Photos); err != nil {
			return nil, err
		}
	}
	c.Event.Purpose, c.Event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	c.Event.Subject = "index:" + strconv.FormatInt(in.AsOfIndex, 10)
	q := watchlist.ReplayQuery{
		AsOf: uint64(in.AsOfIndex), MinScore: in.MinScore, SecondMinScore: in.SecondMinScore,
		FMR: in.Fmr, Limit: in.MaxCandidates, Calibration: string(in.Calibration),
		Purpose: watchlist.Purpose(in.Purpose), Reason: in.Reason,
	}
	var err error
	if q.Photos, q.Templates, err = h.Photos.ConvertFaces(in.Photos, in.Templates); err != nil {
		return nil, err
	}
	if len(q.Photos)+len(q.Templates) > 0 {
		c.Event.Evidence = []watchlist.EvidenceKind{watchlist.EvidenceFace}
	}
	var out *watchlist.Replay
	search := func() (err error) {
		out, err = h.Matcher.Replay(ctx, q)
		return err
	}
	if err := h.Scheduler.Run(ctx, request.LongJobs, search); err != nil {
		if _, ok := errors.AsType[*watchlist.FaceError](err); ok {
			return nil, convertFaceError(err, len(in.Photos), len(in.Templates))
		}
		return nil, err
	}
	c.SetStamp(out.Stamp)
	auditSearch(c, out.Query, out.Models, out.Point, out.SecondPoint)
	for _, x := range out.Candidates {
		c.Event.Entries = append(c.Event.Entries, x.Entry)
	}
	answer := replayOut(out)
	answer.NameFamilies, err = h.describeFamilyDrift(out.AsOf)
	return gen.ReplaySearch200JSONResponse(answer), err
}

// describeFamilyDrift compares the table of spelling families with the one that was in force at an index.
func (h *Handler) describeFamilyDrift(asOf uint64) (client.FamilyDrift, error) {
	changes, err := registry.FamilyChanges.List(h.Node.Registry)
	if err != nil {
		return client.FamilyDrift{}, err
	}
	d := watchlist.FamilyDrift{AsOf: watchlist.FamilyVersionAsOf(changes, asOf), Now: watchlist.FamilyVersion(changes)}
	return client.FamilyDrift{AsOf: int64(d.AsOf), Now: int64(d.Now), Differs: d.AsOf != d.Now, Notice: wire.AdviceOut(d.Notice())}, nil
}

func replayOut(r *watchlist.Replay) client.Replay {
	return client.Replay{
		QueryId: string(r.Query), Notice: wire.LeadNotice, AsOfIndex: int64(r.AsOf), OldestIndex: int64(r.Oldest),
		Candidates: wire.Map(r.Candidates, func(c watchlist.ReplayCandidate) client.ReplayCandidate {
			return client.ReplayCandidate{
				Rank: c.Rank, EntryId: string(c.Entry), FaceId: c.Face, OtherFaceIds: c.Others.List(),
				Score: wire.Finite(c.Score), Llr: wire.Finite(c.LLR),
				Encoder: c.Encoder, Status: client.ReplayCandidateStatus(c.Status),
			}
		}),
		Threshold: wire.Finite(r.Point.Threshold), ThresholdSource: client.ReplayThresholdSource(r.Source),
		LowQualityThreshold: wire.Finite(r.Point.LowQualityThreshold), Frames: r.Frames,
		Fmr: wire.Finite(r.Point.FMR), TargetFpir: wire.Finite(r.Point.TargetFPIR), GallerySize: r.Point.GallerySize,
		Calibration: r.Point.Calibration, Cohort: r.Point.Cohort, SecondOperatingPoint: wire.SecondPointOut(r.SecondPoint),
		Stamp: wire.StampOut(r.Stamp), Models: wire.ModelsOut(r.Models),
		Stages: wire.Map(r.Stages, wire.StageOut), Faces: wire.Map(r.Faces, wire.ProbeFaceOut), Truncated: r.Truncated,
	}
}
