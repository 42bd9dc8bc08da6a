package region

import (
	"context"
	"fmt"

	"vigie/internal/wrap"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// Auditor writes the audit events of the feed server.
type Auditor struct {
	Log   *audit.Log
	Stamp func() watchlist.ListStamp
}

// RecordRefusal records what was not accepted from a partner or a post.
func (a Auditor) RecordRefusal(ctx context.Context, to string, e watchlist.AuditEvent) error {
	e.Kind, e.Operation, e.Principal, e.Role = watchlist.AuditCluster, "refuseSender", "partner:"+to, watchlist.RolePartner
	_, err := a.Log.Append(ctx, e)
	return err
}

// RecordFetch records that a partner fetches a part of its feed.
func (a Auditor) RecordFetch(ctx context.Context, to watchlist.Country, part string) error {
	_, err := a.Log.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditExport, Operation: "feed", Principal: "partner:" + string(to), Role: watchlist.RolePartner, Outcome: "ok",
		Subject: part, Recipient: string(to), Index: a.Stamp().AppliedIndex,
	})
	return err
}

// RecordBackfill records the entries and reports that a partner or a post gave back after this cluster lost the end of its
// log. It writes one event for each combination of outcome and missing field groups.
func (a Auditor) RecordBackfill(ctx context.Context, to string, body command.Body, r command.Result) error {
	if p, ok := body.(command.PhotosBack); ok {
		return a.recordPhotos(ctx, to, &p, r)
	}
	if _, ok := body.(command.StateRestored); ok {
		return a.recordRollback(ctx, to, r)
	}
	c, ok := body.(command.TakeBack)
	if !ok {
		return nil
	}
	type fate struct {
		outcome string
		groups  sharing.Groups
	}
	events, order := map[fate]*watchlist.AuditEvent{}, []fate{}
	for i, it := range r.Items {
		f := fate{outcome: string(it.Code)}
		switch n := len(c.Entries); {
		case it.Code == command.Exists:
			continue
		case i < n:
			f.groups = c.Entries[i].Groups
		case i < n+len(c.Reports):
			f.groups = sharing.All
		}
		e := events[f]
		if e == nil {
			e = &watchlist.AuditEvent{
				Kind: watchlist.AuditWrite, Operation: "takeBack", Principal: "partner:" + to, Role: watchlist.RolePartner,
				Outcome: f.outcome,
				Index:   r.Index, Subject: c.Feed,
				Reason: "as signed before the end of the log was lost", Changes: []string{"missing=" + (sharing.All &^ f.groups).String()},
			}
			if f.groups == 0 {
				e.Reason, e.Changes = "no longer shown to the recipient when the end of the log was lost", []string{"off_list"}
			}
			events[f], order = e, append(order, f)
		}
		if it.Entry != "" {
			e.Entries = append(e.Entries, it.Entry)
		} else {
			e.Reports = append(e.Reports, it.Report)
		}
	}
	for _, f := range order {
		if _, err := a.Log.Append(ctx, *events[f]); err != nil {
			return fmt.Errorf("recording what came back: %w", err)
		}
	}
	return nil
}

// recordRollback records that a recipient has proved that this node went back in time.
func (a Auditor) recordRollback(ctx context.Context, to string, r command.Result) error {
	_, err := a.Log.Append(ctx, watchlist.AuditEvent{
		Kind: watchlist.AuditCluster, Operation: "restoreBackup", Principal: string(watchlist.RoleNode), Outcome: "ok", Index: r.Index,
		Reason: "the node was put back to a snapshot: what this log held after that snapshot is lost", Changes: []string{"proved_by=" + to},
	})
	return err
}

// recordPhotos records the entries whose photos came back.
func (a Auditor) recordPhotos(ctx context.Context, to string, c *command.PhotosBack, r command.Result) error {
	e := watchlist.AuditEvent{
		Kind: watchlist.AuditWrite, Operation: "takeBack", Principal: "partner:" + to, Role: watchlist.RolePartner,
		Outcome: string(command.OK),
		Index:   r.Index, Subject: c.Feed,
		Reason: "as signed before the end of the log was lost", Changes: []string{"photo"},
	}
	for _, it := range r.Items {
		if it.Code == command.OK {
			e.Entries = append(e.Entries, it.Entry)
		}
	}
	if len(e.Entries) == 0 {
		return nil
	}
	_, err := a.Log.Append(ctx, e)
	return wrap.Error(err, "recording photos that came back")
}
