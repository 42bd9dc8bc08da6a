package api

import (
	"cmp"
	"context"
	"slices"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// announceExport has the cluster note an export, so that every node shows it. Without a majority there is no export.
func (s *service) announceExport(ctx context.Context, in *gen.ListExport, entries int) error {
	id, err := s.opt.NewID()
	if err != nil {
		return err
	}
	who := callOf(ctx).caller
	_, err = s.propose(ctx, idempotency{}, command.CaseOpen{Case: watchlist.Case{
		ID: watchlist.CaseID("E-" + id), Kind: watchlist.CaseExport,
		Export: &watchlist.ExportNotice{
			By: cmp.Or(who.Name, who.ID), Authority: who.Authority, Reason: in.Reason, Format: string(in.Format), Entries: entries,
			Photos: in.Photos, Encrypted: len(in.EncryptTo) > 0,
		},
	}})
	return err
}

// listRecentExports returns the announced exports, newest first. Who oversees the cluster sees all of them, and an
// administrator of another service sees those of that service.
func (s *service) listRecentExports(who watchlist.Principal) (out []gen.ExportNotice, _ error) {
	seesAll := auth.Allowed(who, auth.IncidentsRead)
	if !seesAll && !auth.Allowed(who, auth.EntriesExport) {
		return nil, nil
	}
	all, err := s.deps.Cases.Cases()
	for _, c := range all {
		if n := c.Export; n != nil && c.KeepUntil() > s.opt.Now().UnixMilli() && (seesAll || n.Authority == who.Authority) {
			out = append(out, gen.ExportNotice{
				At: timeAt(c.KnownAt), By: n.By, Authority: n.Authority, Reason: n.Reason, Format: n.Format, Entries: n.Entries,
				Photos: n.Photos, Encrypted: n.Encrypted,
			})
		}
	}
	slices.SortStableFunc(out, func(a, b gen.ExportNotice) int { return b.At.Compare(a.At) })
	return out, err
}
