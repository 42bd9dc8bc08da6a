package access

import (
	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/node/feed/region"
	"vigie/watchlist"
)

// EdgePostOut converts an edge post without its accounts.
func EdgePostOut(p region.EdgePostStatus) client.EdgePost {
	out := client.EdgePost{
		Name: p.Name, Phone: p.Phone, State: client.EdgePostStateInvited, AddedBy: p.AddedBy, AddedAt: wire.TimeAt(p.AddedAt),
		Records: int64(p.Records), Size: int64(p.Size), VerifiedSize: int64(p.Verified), AskedAt: p.Asked, ClockInDoubt: p.ClockInDoubt,
		LacksKeys: p.LacksKeys && p.RemovedAt == 0, LateFindings: int(p.LateFindings),
		Unconfirmed: p.Unconfirmed, InQuarantine: p.InQuarantine, ListCurrentAt: wire.OptionalTime(p.Contact.CurrentAt),
		Condition: string(p.Health), HomeAddresses: p.HomeAddresses, MissingAddresses: wire.OptionalList(p.MissingAddresses),
	}
	out.Problems = wire.OptionalList(wire.Map(p.Problems, func(problem region.PostProblem) client.PostProblem {
		return client.PostProblem{
			Code: problem.Code, Detail: problem.Detail, Remedy: problem.Advice.English,
			Title: wire.AdviceOut(problem.Title), Advice: wire.AdviceOut(problem.Advice),
		}
	}))
	if len(p.Accounts) > 0 {
		out.Deciders = &p.Deciders
	}
	if state := p.Contact.State; p.Contact.HasState() {
		out.Report = client.PostReport{
			Release: state.Release, Model: state.Model, SecondModel: state.SecondModel, Calibration: state.Calibration,
			Disk: state.Disk, DiskFreePercent: int(state.DiskFreePercent), ClockAheadS: p.Contact.ClockAhead,
			Unsent: int64(state.Unsent), Provisional: int64(state.Provisional),
		}
	}
	if p.JoinedAt > 0 {
		out.State, out.JoinedAt = client.EdgePostStateJoined, wire.TimeAt(p.JoinedAt)
	} else {
		out.InvitationEndsAt = wire.TimeAt(p.EndsAt)
	}
	if p.RemovedAt > 0 {
		out.State, out.RemovedAt = client.EdgePostStateRemoved, wire.TimeAt(p.RemovedAt)
	}
	return out
}

// PostSummaryOut returns the zero value, which answers leave out, for a cluster without edge posts.
func PostSummaryOut(posts []region.EdgePostStatus) client.PostSummary {
	out := client.PostSummary{Troubled: []client.EdgePost{}}
	for _, p := range posts {
		if p.RemovedAt == 0 {
			out.Total++
		}
		if p.Health == region.PostUnknown {
			out.Unknown++
		}
		if p.Health == region.PostTrouble {
			out.Troubled = append(out.Troubled, EdgePostOut(p))
		}
	}
	if out.Total == 0 {
		return client.PostSummary{}
	}
	return out
}

// ListToCall returns those of the posts that need a call, and the partners that lack the withdrawal of a record, or any for "".
func ListToCall(from *region.Posts, posts []region.EdgePostStatus, record string) ([]client.PostToCall, error) {
	out := postsToCallOut(posts)
	partners, err := from.ListLackingPartners(record)
	for _, p := range partners {
		service, _ := watchlist.SplitCardName(p.Card.Name)
		out = append(out, client.PostToCall{
			Name: string(p.Card.Country), Partner: service, Phone: p.Phone, AskedAt: p.Heard, Lacks: true, CutOff: p.CutOff,
		})
	}
	return out, err
}

// postsToCallOut converts those posts that lack a withdrawal or are cut off.
func postsToCallOut(posts []region.EdgePostStatus) (out []client.PostToCall) {
	for _, p := range posts {
		if p.LacksSince > 0 || p.CutOff {
			out = append(out, client.PostToCall{Name: p.Name, Phone: p.Phone, AskedAt: p.Asked, Lacks: p.LacksSince > 0, CutOff: p.CutOff})
		}
	}
	return out
}
