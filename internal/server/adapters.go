package server

import (
	"context"
	"errors"
	"time"

	"github.com/google/uuid"

	"vigie/api"
	"vigie/cluster"
	"vigie/cluster/blob"
	"vigie/cluster/feed"
	"vigie/cluster/feedserve"
	"vigie/cluster/provisional"
	"vigie/cluster/registry"
	"vigie/index/name"
	"vigie/internal/webhook"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// eraser hands the erasing of records to the API.
type eraser struct{ node *cluster.Node }

// EraseEnded implements api.Eraser.
func (e eraser) EraseEnded(ctx context.Context, actor, reason string) (int, error) {
	return e.node.EraseEnded(ctx, actor, reason, true)
}

// Erasures implements api.Eraser.
func (e eraser) Erasures(after string, limit int) ([]watchlist.Erasure, string, error) {
	return e.node.Registry().Erasures(after, limit)
}

// nameFamilies joins what the registry and the name index know of spelling families.
type nameFamilies struct {
	reg   *registry.Store
	index *name.Index
}

// FamilyChanges lists the changes that were proposed.
func (n nameFamilies) FamilyChanges() ([]watchlist.FamilyChange, error) { return n.reg.FamilyChanges() }

// Table is the table that searches go by.
func (n nameFamilies) Table() *names.Table { return n.index.Table() }

// Preview says what another table would do.
func (n nameFamilies) Preview(ctx context.Context, now, then *names.Table, spellings []string) (watchlist.FamilyImpact, error) {
	return n.index.Preview(ctx, now, then, spellings)
}

// provisionalDesk hands the entries that a node took without a quorum to the API.
type provisionalDesk struct {
	*provisional.Journal
	blobs *blob.Store
}

// KeepPhoto implements api.Provisional.
func (d provisionalDesk) KeepPhoto(_ context.Context, photo []byte) (watchlist.BlobID, error) {
	id := blob.Name(photo)
	return id, d.blobs.Accept(id, photo)
}

// countingDesk tells the API what the nodes have counted.
type countingDesk struct{ node *cluster.Node }

// Searches implements api.Statistician.
func (d countingDesk) Searches(ctx context.Context) ([]watchlist.Tally, []api.CountedNode, error) {
	sums, list, err := d.node.Searches(ctx)
	out := make([]api.CountedNode, len(list))
	for i, c := range list {
		out[i] = api.CountedNode{ID: c.Node, Complete: c.Now, Until: c.Until, Post: c.Post}
	}
	return sums, out, err
}

// webhookDesk is api.Webhooks.
type webhookDesk struct{ *registry.Store }

// TestWebhook implements api.Webhooks.
func (webhookDesk) TestWebhook(ctx context.Context, w *watchlist.Webhook) (string, error) {
	r := webhook.NewReceiver(w)
	defer r.Close()
	err := r.Post(ctx, uuid.NewString(), webhook.Message{Type: "test", Timestamp: time.Now().UTC().Truncate(time.Millisecond)})
	var fault *webhook.Fault
	if errors.As(err, &fault) {
		return fault.Code, nil
	}
	return "", err
}

// rotationDesk tells the API of the keys, and replaces them.
type rotationDesk struct{ node *cluster.Node }

// Keys implements api.Rotation.
func (d rotationDesk) Keys() (api.KeyStatus, error) {
	st := d.node.Keys()
	a, err := d.node.Authority()
	return api.KeyStatus{
		Resealing: st.Resealing, Done: st.Done, Problem: st.Problem, Retiring: st.Retiring, WaitsFor: st.WaitsFor,
		Renaming: st.Renaming, Unaware: st.Unaware,
		Authorities: a.Certificates, Issued: a.Issued, Behind: a.WaitsFor, Absent: a.Absent,
	}, err
}

// Rotate implements api.Rotation.
func (d rotationDesk) Rotate(ctx context.Context, what api.KeyChange) error {
	switch {
	case what.Key == "node":
		return d.node.RotateNodeKey()
	case what.Key == "tls":
		return d.node.RotateTLSKey()
	case what.Key == "cluster":
		return d.node.RotateClusterKey(ctx)
	case what.Finish:
		return d.node.DropAuthority(ctx)
	}
	return d.node.RotateAuthority(ctx, what.Absent)
}

// courierDesk takes files of partners over: their lists, and what they say of ours.
type courierDesk struct {
	*cluster.Node
	server *feedserve.Server
}

// ImportFeed implements api.PartnerFeeds.
func (d courierDesk) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error {
	if err := d.Node.ImportFeed(ctx, origin, actor, file); err != nil {
		return err
	}
	err := d.server.Courier(ctx, origin, file)
	var r *feed.Rejection
	if errors.As(err, &r) {
		return &watchlist.FeedError{Reason: string(r.Reason), Detail: r.Detail}
	}
	return feedserve.Explain(err)
}

// photoDesk gives the API photos, those of partner countries' entries among them.
type photoDesk struct {
	*blob.Store
	node *cluster.Node
}

// Photo implements api.Blobs.
func (d photoDesk) Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	return d.node.Photo(ctx, e, id)
}
