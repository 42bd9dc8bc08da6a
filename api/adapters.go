package api

import (
	"context"
	"errors"
	"time"

	"github.com/google/uuid"

	"vigie/api/internal/backend"
	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/index/document"
	"vigie/index/name"
	"vigie/node"
	"vigie/node/list"
	"vigie/node/search"
	"vigie/node/stop/webhook"
	"vigie/watchlist"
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
	*list.Provisional
	blobs *blob.Store
}

// KeepPhoto implements backend.Provisional.
func (a provisionalAdapter) KeepPhoto(_ context.Context, photo []byte) (watchlist.BlobID, error) {
	id := blob.Name(photo)
	return id, a.blobs.Accept(id, photo)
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

// storedPhotosAdapter implements api.StoredPhotos. worker is nil on a node that re-encodes nothing.
type storedPhotosAdapter struct {
	*search.Examiner
	worker *search.Reencoder
}

// Reencoding implements api.StoredPhotos.
func (a storedPhotosAdapter) Reencoding() watchlist.Reencoding {
	if a.worker == nil {
		return watchlist.Reencoding{}
	}
	return a.worker.Status()
}

// RequestReencoding implements api.StoredPhotos.
func (a storedPhotosAdapter) RequestReencoding() {
	if a.worker != nil {
		a.worker.Request()
	}
}

// findableReports adds the index of documents to the stored reports.
type findableReports struct {
	*registry.Store
	index *document.Index
}

// FindReports implements backend.ReportReader.
func (r findableReports) FindReports(ctx context.Context, d watchlist.Document) ([]watchlist.ReportID, error) {
	return r.index.FindReports(ctx, d)
}

// ListCorrectedReports implements backend.ReportReader.
func (r findableReports) ListCorrectedReports() []watchlist.ReportID {
	return r.index.ListCorrectedReports()
}

// formerLogAdapter reads the audit logs of lost and removed nodes.
type formerLogAdapter struct{ node *node.Node }

// FormerLogs lists those logs for the API.
func (a formerLogAdapter) FormerLogs() (out []backend.FormerLog, err error) {
	all, err := a.node.Evidence.FormerLogs()
	for _, l := range all {
		x := backend.FormerLog{Node: string(l.Node), Name: l.Name, Until: l.Until, Damaged: l.Damaged}
		if l.Log != nil {
			x.Since = l.Backup
			x.Reader = a.node.Evidence.CheckLog(l.Log, l.Node)
		}
		out = append(out, x)
	}
	return out, err
}
