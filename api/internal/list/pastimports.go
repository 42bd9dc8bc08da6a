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
)

const (
	maxPastImports = 100
	// reportBatchPrefix begins the id under which the state machine stores a batch of reported documents.
	reportBatchPrefix = "reports/"
)

// ListMyImports lists the caller's batches that can still be undone, the newest first.
func (h *Importer) ListMyImports(ctx context.Context, _ gen.ListMyImportsRequestObject) (gen.ListMyImportsResponseObject, error) {
	out := gen.ListMyImports200JSONResponse{Items: []client.PastImport{}}
	_ = h.CatchUp(ctx) // A node that is cut off lists the batches that it knows.
	batches, err := h.Node.Registry.Batches()
	if err != nil {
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
