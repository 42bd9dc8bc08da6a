package list

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/list"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

const (
	maxPastImports = 100
	// reportBatchPrefix begins the id under which the state machine stores a batch of reported documents.
	reportBatchPrefix = "reports/"
)

// ListMyImports lists the caller's batches that can still be undone, the newest first, and the unfinished imports of the service.
func (h *Importer) ListMyImports(ctx context.Context, _ gen.ListMyImportsRequestObject) (gen.ListMyImportsResponseObject, error) {
	out := gen.ListMyImports200JSONResponse{Items: []client.PastImport{}}
	_ = h.CatchUp(ctx) // A node that is cut off lists the batches that it knows.
	batches, err := h.Node.Registry.Batches()
	if err != nil {
		return nil, err
	}
	if out.Unfinished, err = h.listUnfinished(ctx, batches); err != nil {
		return nil, err
	}
	caller, now := request.CallOf(ctx).Caller.ID, h.Now().UnixMilli()
	batches = slices.DeleteFunc(batches, func(b watchlist.Batch) bool { return b.Actor != caller || b.UndoUntil <= now })
	slices.SortFunc(batches, func(a, b watchlist.Batch) int { return cmp.Compare(b.UpdatedAt, a.UpdatedAt) })
	for _, b := range batches[:min(len(batches), maxPastImports)] {
		id, isOfDocuments := strings.CutPrefix(list.NameBatch(b.ID), reportBatchPrefix)
		out.Items = append(out.Items, client.PastImport{
			Batch: id, Label: b.Label, Documents: isOfDocuments, At: wire.TimeAt(b.UpdatedAt),
			Written: int(b.Created + b.Changed), Undone: int(b.Undone),
		})
	}
	return out, nil
}

// listUnfinished returns the imports of the caller's service that have left something to decide, the oldest first.
func (h *Importer) listUnfinished(ctx context.Context, batches []watchlist.Batch) (out []client.UnfinishedImport, _ error) {
	sources, err := h.listSources(ctx)
	if err != nil {
		return nil, err
	}
	c := request.CallOf(ctx)
	for _, source := range sources {
		all, err := h.Node.Imports.ListUnfinished(&source)
		if err != nil {
			return nil, err
		}
		for _, u := range all {
			one, err := h.describeUnfinished(c, &u)
			if err != nil {
				return nil, err
			}
			stored, err := h.Senders.resolveBatch(c, "", u.Batch, false)
			if err != nil {
				return nil, err
			}
			if at := slices.IndexFunc(batches, func(b watchlist.Batch) bool { return b.ID == stored }); at >= 0 {
				one.Label = batches[at].Label
			}
			one.Source = source.Name
			out = append(out, one)
		}
	}
	slices.SortFunc(out, func(a, b client.UnfinishedImport) int { return a.At.Compare(b.At) })
	return out, nil
}

// describeUnfinished names the persons of an unfinished import, as their entries do now.
func (h *Importer) describeUnfinished(c *request.Call, u *listfile.Unfinished) (client.UnfinishedImport, error) {
	out := client.UnfinishedImport{
		Batch: u.Batch, At: wire.TimeAt(u.At), MoreGone: u.MoreGone, MoreRows: u.MoreRows,
		Rows: wire.Map(u.Rows, func(r listfile.OpenRow) client.OpenRow { return client.OpenRow(r) }),
	}
	sure := 0
	for _, d := range u.Gone {
		e, err := h.Node.Registry.FindEntry(d.Entry)
		if err != nil {
			return out, err
		}
		if e == nil {
			continue
		}
		c.RecordDisclosed(e.ID)
		out.Gone = append(out.Gone, goneOut(edition.Gone{Stored: edition.Summarise(e, nil)[0], Reason: d.Reason, Kind: d.Kind}))
		if d.Reason != listfile.GoneUnsure {
			sure++
		}
	}
	out.Withdrawal = client.WithdrawalPlan{Count: sure, ListSize: u.ListSize}
	out.Withdrawal.NeedsConfirmation = listfile.NeedsConfirmation(sure, u.ListSize)
	return out, h.Editor.Warrants.addToGone(c, out.Gone)
}
