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

// eraseAdapter implements api.Eraser.
type eraseAdapter struct{ node *cluster.Node }

// EraseEnded implements api.Eraser.
func (e eraseAdapter) EraseEnded(ctx context.Context, actor, reason string) (int, error) {
	return e.node.EraseEnded(ctx, actor, reason, true)
}

// Erasures implements api.Eraser.
func (e eraseAdapter) Erasures(after string, limit int) ([]watchlist.Erasure, string, error) {
	return e.node.Registry().Erasures(after, limit)
}

// familyAdapter implements api.NameFamilies from the registry and the name index.
type familyAdapter struct {
	reg   *registry.Store
	index *name.Index
}

// FamilyChanges lists the changes that were proposed.
func (n familyAdapter) FamilyChanges() ([]watchlist.FamilyChange, error) {
	return n.reg.FamilyChanges()
}

// Table returns the table that searches use.
func (n familyAdapter) Table() *names.Table { return n.index.Table() }

// Preview estimates what another table would change.
func (n familyAdapter) Preview(ctx context.Context, now, then *names.Table, spellings []string) (watchlist.FamilyImpact, error) {
	return n.index.Preview(ctx, now, then, spellings)
}

// provisionalAdapter implements api.Provisional, for the entries that a node accepted without a quorum.
type provisionalAdapter struct {
	*provisional.Journal
	blobs *blob.Store
}

// KeepPhoto implements api.Provisional.
func (d provisionalAdapter) KeepPhoto(_ context.Context, photo []byte) (watchlist.BlobID, error) {
	id := blob.Name(photo)
	return id, d.blobs.Accept(id, photo)
}

// statisticsAdapter implements api.Statistician.
type statisticsAdapter struct{ node *cluster.Node }

// Searches implements api.Statistician.
func (d statisticsAdapter) Searches(ctx context.Context) ([]watchlist.Tally, []api.CountedNode, error) {
	sums, list, err := d.node.Searches(ctx)
	out := make([]api.CountedNode, len(list))
	for i, c := range list {
		out[i] = api.CountedNode{ID: c.Node, Complete: c.Now, Until: c.Until, Post: c.Post}
	}
	return sums, out, err
}

// webhookAdapter implements api.Webhooks.
type webhookAdapter struct{ *registry.Store }

// TestWebhook implements api.Webhooks.
func (webhookAdapter) TestWebhook(ctx context.Context, w *watchlist.Webhook) (string, error) {
	r := webhook.NewReceiver(w)
	defer r.Close()
	err := r.Post(ctx, uuid.NewString(), webhook.Message{Type: "test", Timestamp: time.Now().UTC().Truncate(time.Millisecond)})
	var fault *webhook.Fault
	if errors.As(err, &fault) {
		return fault.Code, nil
	}
	return "", err
}

// rotationAdapter implements api.Rotation.
type rotationAdapter struct{ node *cluster.Node }

// Keys implements api.Rotation.
func (d rotationAdapter) Keys() (api.KeyStatus, error) {
	st := d.node.Keys()
	a, err := d.node.Authority()
	return api.KeyStatus{
		Resealing: st.Resealing, Done: st.Done, Problem: st.Problem, Retiring: st.Retiring, WaitsFor: st.WaitsFor,
		Renaming: st.Renaming, Unaware: st.Unaware,
		Authorities: a.Certificates, Issued: a.Issued, Behind: a.WaitsFor, Absent: a.Absent,
	}, err
}

// Rotate implements api.Rotation.
func (d rotationAdapter) Rotate(ctx context.Context, what api.KeyChange) error {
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

// courierAdapter implements api.PartnerFeeds. A courier's file holds the partner's list and the partner's
// acknowledgement of this country's list.
type courierAdapter struct {
	*cluster.Node
	server *feedserve.Server
}

// ImportFeed implements api.PartnerFeeds.
func (d courierAdapter) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error {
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

// photoAdapter implements api.Blobs, including the photos of partner countries' entries.
type photoAdapter struct {
	*blob.Store
	node *cluster.Node
}

// Photo implements api.Blobs.
func (d photoAdapter) Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	return d.node.Photo(ctx, e, id)
}
