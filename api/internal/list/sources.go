package list

import (
	"context"
	"encoding/json"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/listfile"
)

// GetListSource returns what one of the caller's lists remembers.
func (h *Importer) GetListSource(ctx context.Context, req gen.GetListSourceRequestObject) (gen.GetListSourceResponseObject, error) {
	settings, _, err := h.loadSource(ctx, req.Params.Name)
	return gen.GetListSource200JSONResponse(settings), err
}

// loadSource returns the settings of one of the caller's lists, which may be empty, and the names of all that have settings.
func (h *Importer) loadSource(ctx context.Context, name string) (settings listfile.SourceSettings, names []string, _ error) {
	origin := h.Access.Owner(request.CallOf(ctx))
	if name != "" {
		_ = h.CatchUp(ctx) // A node that is cut off still makes a plan, which then says that it is stale.
	}
	all, err := registry.ListSources.List(h.Node.Registry)
	for _, source := range slices.DeleteFunc(all, func(x watchlist.ListSource) bool { return !h.Access.SameOwner(x.Owner, origin) }) {
		names = append(names, source.Name)
		if source.Name == listfile.NameList(name) {
			err = json.Unmarshal(source.Settings, (*client.SourceSettings)(&settings))
		}
	}
	return settings, names, err
}

// RememberListSource stores or forgets the settings of one of the caller's lists.
func (h *Importer) RememberListSource(
	ctx context.Context, req gen.RememberListSourceRequestObject,
) (gen.RememberListSourceResponseObject, error) {
	c := request.CallOf(ctx)
	c.RecordBatch(req.Batch, false)
	origin := h.Access.Owner(c)
	batch, err := h.Senders.resolveBatch(c, "", req.Batch, false)
	if err != nil {
		return nil, err
	}
	put := command.SourcePut{Owner: origin, Name: listfile.NameList(req.Body.Name), Batch: batch}
	if req.Body.Settings != nil {
		if put.Settings, err = json.Marshal(req.Body.Settings); err != nil {
			return nil, err
		}
	}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, req.Batch, req.Body), put)
	return gen.RememberListSource200JSONResponse{Batch: req.Batch, Index: int64(r.Index), Results: []client.ImportResult{}}, err
}
