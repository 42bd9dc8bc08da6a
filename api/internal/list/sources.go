package list

import (
	"context"
	"encoding/json"
	"errors"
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
	settings, err := h.loadSource(ctx, req.Params.Name)
	return gen.GetListSource200JSONResponse(settings), err
}

// listSources returns the caller's lists that remember something.
func (h *Importer) listSources(ctx context.Context) ([]watchlist.ListSource, error) {
	origin := h.Access.Owner(request.CallOf(ctx))
	all, err := registry.ListSources.List(h.Node.Registry)
	return slices.DeleteFunc(all, func(x watchlist.ListSource) bool { return !h.Access.SameOwner(x.Owner, origin) }), err
}

// loadSource returns the settings of one of the caller's lists, which may be empty.
func (h *Importer) loadSource(ctx context.Context, name string) (settings listfile.SourceSettings, _ error) {
	_ = h.CatchUp(ctx) // A node that is cut off still makes a plan, which then says that it is stale.
	all, err := h.listSources(ctx)
	at := slices.IndexFunc(all, func(x watchlist.ListSource) bool { return x.Name == listfile.NameList(name) })
	if at < 0 {
		return settings, err
	}
	if err := json.Unmarshal(all[at].Settings, (*client.SourceSettings)(&settings)); err != nil {
		return settings, err
	}
	unfinished, err := h.Node.Imports.ListUnfinished(&all[at])
	settings.Unfinished = listfile.FormatUnfinished(unfinished)
	return settings, err
}

// RememberListSource stores or forgets the settings of one of the caller's lists, or settles what one of its imports has left.
func (h *Importer) RememberListSource(
	ctx context.Context, req gen.RememberListSourceRequestObject,
) (gen.RememberListSourceResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.RecordBatch(req.Batch, false)
	batch, err := h.Senders.resolveBatch(c, "", req.Batch, false)
	if err != nil {
		return nil, err
	}
	put := command.SourcePut{Owner: h.Access.Owner(c), Name: listfile.NameList(in.Name), Batch: batch}
	settings := (*listfile.SourceSettings)(in.Settings)
	if in.Settle != "" {
		c.Event.Changes = append(c.Event.Changes, "settle="+in.Settle)
	}
	if settings == nil && in.Settle != "" {
		stored, err := h.loadSource(ctx, in.Name)
		if err != nil || stored.Unfinished == "" {
			return gen.RememberListSource200JSONResponse{Batch: req.Batch, Results: []client.ImportResult{}}, err
		}
		settings = &stored
	}
	if settings != nil {
		if put.Settings, err = h.encodeSettings(*settings, req.Batch, in.Settle); err != nil {
			return nil, err
		}
		if err := h.makeRoomForList(ctx); err != nil {
			return nil, err
		}
	}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, req.Batch, in), put)
	return gen.RememberListSource200JSONResponse{Batch: req.Batch, Index: int64(r.Index), Results: []client.ImportResult{}}, err
}

// encodeSettings returns a list's settings as they are stored. It notes batch and time in what the batch has left to decide, and drops
// the part of it that settle names.
func (h *Importer) encodeSettings(settings listfile.SourceSettings, batch, settle string) ([]byte, error) {
	all, err := listfile.ReadUnfinished(settings.Unfinished)
	if err != nil {
		return nil, request.FailField("invalid", "/settings/unfinished", "malformed", "send it on as the reading of the file gave it")
	}
	for i := range all {
		u := &all[i]
		if u.Batch == "" {
			u.Batch, u.At = batch, h.Now().UnixMilli()
		}
		if u.Batch == batch && settle == "gone" {
			u.Gone, u.MoreGone = nil, 0
		}
		if u.Batch == batch && settle == "rows" {
			u.Rows, u.MoreRows = nil, 0
		}
	}
	settings.Unfinished = listfile.FormatUnfinished(all)
	return json.Marshal(client.SourceSettings(settings))
}

// crowdedLists is the number of lists from which those of single files are forgotten. The cluster remembers 1,000 at most.
const crowdedLists = 900

// makeRoomForList forgets the settings of a list that nobody has named, that is finished, and that can no longer be undone, if the
// cluster remembers many lists.
func (h *Importer) makeRoomForList(ctx context.Context) error {
	all, err := registry.ListSources.List(h.Node.Registry)
	if err != nil || len(all) < crowdedLists {
		return err
	}
	own, err := h.listSources(ctx)
	for _, source := range own {
		unfinished, errRead := h.Node.Imports.ListUnfinished(&source)
		_, errBatch := registry.Batches.Get(h.Node.Registry, source.Batch)
		if listfile.IsProposedName(source.Name) && len(unfinished) == 0 && errRead == nil && errors.Is(errBatch, watchlist.ErrNotFound) {
			_, err := h.Propose(ctx, request.Idempotency{}, command.SourcePut{Owner: source.Owner, Name: source.Name})
			return err
		}
	}
	return err
}
