package server

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"strings"
	"time"

	"github.com/google/uuid"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/index/name"
	"vigie/internal/backend"
	"vigie/node"
	"vigie/node/audit"
	"vigie/node/feed/feedpull"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/fleet"
	"vigie/node/feed/upstream"
	"vigie/node/list/provisional"
	"vigie/node/stop/webhook"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/names"
)

// eraseAdapter implements backend.Eraser.
type eraseAdapter struct{ node *node.Node }

// EraseEnded implements backend.Eraser.
func (e eraseAdapter) EraseEnded(ctx context.Context, actor, reason string) (int, error) {
	return e.node.Retention.EraseEnded(ctx, actor, reason, true)
}

// Erasures implements backend.Eraser.
func (e eraseAdapter) Erasures(after string, limit int) ([]watchlist.Erasure, string, error) {
	return e.node.Cluster.Registry().Erasures(after, limit)
}

// familyAdapter implements backend.NameFamilies from the registry and the name index.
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

// provisionalAdapter implements backend.Provisional, for the entries that a node accepted without a quorum.
type provisionalAdapter struct {
	*provisional.Journal
	blobs *blob.Store
}

// KeepPhoto implements backend.Provisional.
func (a provisionalAdapter) KeepPhoto(_ context.Context, photo []byte) (watchlist.BlobID, error) {
	id := blob.Name(photo)
	return id, a.blobs.Accept(id, photo)
}

// statisticsAdapter implements backend.Statistician and backend.ActivityCounter.
type statisticsAdapter struct{ node *node.Node }

// Searches implements backend.Statistician.
func (a statisticsAdapter) Searches(ctx context.Context) ([]watchlist.Tally, []backend.CountedNode, error) {
	sums, list, err := a.node.Evidence.Searches(ctx)
	out := make([]backend.CountedNode, len(list))
	for i, c := range list {
		out[i] = backend.CountedNode{ID: c.Node, Complete: c.Now, Until: c.Until, Post: c.Post}
	}
	return sums, out, err
}

// CountActivity implements backend.ActivityCounter.
func (a statisticsAdapter) CountActivity(ctx context.Context, since int64) ([]backend.NodeActivity, error) {
	nodes, err := a.node.Evidence.CountActivity(ctx, since)
	out := make([]backend.NodeActivity, len(nodes))
	for i, n := range nodes {
		out[i] = backend.NodeActivity{Node: n.Node, Missing: n.Missing}
		for _, h := range n.Hours {
			out[i].Hours = append(out[i].Hours, backend.HourCount(h))
		}
	}
	return out, err
}

// webhookAdapter implements backend.Webhooks.
type webhookAdapter struct{ *registry.Store }

// TestWebhook implements backend.Webhooks.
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

// rotationAdapter implements backend.Rotation.
type rotationAdapter struct{ node *node.Node }

// Keys implements backend.Rotation.
func (a rotationAdapter) Keys() (backend.KeyStatus, error) {
	st := a.node.Rotation.Keys()
	ca, err := a.node.Rotation.Authority()
	return backend.KeyStatus{
		Resealing: st.Resealing, Done: st.Done, Problem: st.Problem, Retiring: st.Retiring, WaitsFor: st.WaitsFor,
		Renaming: st.Renaming, Unaware: st.Unaware,
		Authorities: ca.Certificates, Issued: ca.Issued, Behind: ca.WaitsFor, Absent: ca.Absent,
	}, err
}

// Rotate implements backend.Rotation.
func (a rotationAdapter) Rotate(ctx context.Context, what backend.KeyChange) error {
	switch {
	case what.Key == "node":
		return a.node.Rotation.RotateNodeKey()
	case what.Key == "tls":
		return a.node.Rotation.RotateTLSKey()
	case what.Key == "cluster":
		return a.node.Rotation.RotateClusterKey(ctx)
	case what.Finish:
		return a.node.Rotation.DropAuthority(ctx)
	}
	return a.node.Rotation.RotateAuthority(ctx, what.Absent)
}

// courierAdapter implements backend.PartnerFeeds. A courier's file holds the partner's list and the partner's
// acknowledgement of this country's list.
type courierAdapter struct {
	*upstream.Service
	server *feedserve.Server
}

// ImportFeed implements backend.PartnerFeeds.
func (a courierAdapter) ImportFeed(ctx context.Context, origin watchlist.Country, actor string, file []byte) error {
	if err := a.Service.ImportFeed(ctx, origin, actor, file); err != nil {
		return err
	}
	err := a.server.Courier(ctx, origin, file)
	var r *feed.Rejection
	if errors.As(err, &r) {
		return &watchlist.FeedError{Reason: string(r.Reason), Detail: r.Detail}
	}
	return feedserve.Explain(err)
}

// photoAdapter implements backend.Blobs, including the photos of partner countries' entries.
type photoAdapter struct {
	*blob.Store
	node *node.Node
}

// Photo implements backend.Blobs.
func (a photoAdapter) Photo(ctx context.Context, e watchlist.EntryID, id watchlist.BlobID) ([]byte, error) {
	return a.node.Upstream.PhotoOrCopy(ctx, e, id)
}

// ReadSmallCopy returns an edge post's small copy of a photo, or nil.
func (a photoAdapter) ReadSmallCopy(e watchlist.EntryID, id watchlist.BlobID) []byte {
	return a.node.Upstream.PhotoCopies.Read(e, id)
}

// auditAdapter implements backend.AuditReader. last returns this log's latest checkpoint as the cluster has replicated it,
// or watchlist.ErrNotFound.
type auditAdapter struct {
	*audit.Log
	last func() (watchlist.AuditCheckpoint, error)
}

func newAuditAdapter(n *node.Node) auditAdapter {
	return auditAdapter{n.Audit, func() (watchlist.AuditCheckpoint, error) { return n.Cluster.Registry().LastCheckpoint(n.Cluster.ID()) }}
}

// Verify implements backend.AuditReader. It also compares the log with its replicated checkpoint, because a log with an
// intact chain may still be an older copy, or a forgery by somebody who has the node's key.
func (a auditAdapter) Verify() (backend.AuditProof, error) {
	last, err := a.last() // Read the checkpoint first, so that it is not ahead of the verified log.
	known := err == nil
	if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
		return backend.AuditProof{}, err
	}
	r, err := a.Log.Verify()
	var bad *audit.CorruptError
	if errors.As(err, &bad) {
		return backend.AuditProof{Events: max(bad.Seq, 1) - 1, Damage: describeDamage(err)}, nil
	}
	out := backend.AuditProof{Events: r.Events, LastTime: r.LastTime, Head: r.Head}
	if err != nil || !known {
		return out, err
	}
	head := r.Head
	if r.Events > last.Last {
		next, err := a.Read(last.Last+1, 1)
		if err != nil {
			return backend.AuditProof{}, err
		}
		if len(next) == 1 && next[0].Seq == last.Last+1 {
			head = hex.EncodeToString(next[0].Prev)
		}
	}
	if r.Events < last.Last || head != hex.EncodeToString(last.Head) {
		return backend.AuditProof{
			Damage: "whole in itself, but not the log that the other nodes remember: it was replaced by an older copy, begun anew, or made again",
		}, nil
	}
	out.Remembered = last.Last
	return out, nil
}

// edgeAdapter implements backend.EdgePosts.
type edgeAdapter struct {
	reg    *registry.Store
	server *feedserve.Server
	*feedpull.Puller
	*fleet.Surveyor
}

// Invite implements backend.EdgePosts.
func (a edgeAdapter) Invite(name string, addresses []string) (put command.EdgePostPut, invitation string, err error) {
	own, err := a.reg.Cluster()
	if err != nil {
		return put, "", err
	}
	if !watchlist.ValidAddresses(addresses) {
		return put, "", fieldError("/addresses", "malformed", "at most 8 addresses of the form HOST:PORT")
	}
	if _, err := a.reg.Home(); err != nil { // At a post, the command is refused with a better reason.
		if err := a.checkListener(addresses); err != nil {
			return put, "", err
		}
	}
	now, _ := a.server.Clock()
	b, err := a.reg.EdgeBorder()
	if errors.Is(err, watchlist.ErrNotFound) {
		b, err = feedserve.NewEdgeBorder(own.Origin.Country, now)
		put.Border = &b
	}
	if err != nil {
		return put, "", err
	}
	inv, post, err := feedserve.NewInvitation(own.Origin, b, name, addresses, now)
	if err != nil {
		return put, "", err
	}
	put.Post = post
	invitation, err = inv.Text()
	return put, invitation, err
}

// describeDamage names each damaged place, so that an old gap hides no new one.
func describeDamage(err error) string {
	var reasons []string
	for _, place := range audit.ListDamage(err) {
		reasons = append(reasons, place.Reason)
	}
	return cmp.Or(strings.Join(reasons, "; "), err.Error())
}
