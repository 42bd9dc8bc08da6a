package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"vigie/internal/backend"
	"vigie/node"
	"vigie/node/audit/evidence"
	"vigie/node/search"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/names"
	"vigie/watchlist/stop/lifecycle"
)

// evidenceAdapter implements backend.Evidence: it assembles the signed files for a court.
type evidenceAdapter struct {
	node         *node.Node
	calibrations search.Reports
	// spellings returns the table of spelling families in force.
	spellings func() *names.Table
}

// Dossier implements backend.Evidence.
func (a evidenceAdapter) Dossier(ctx context.Context, q backend.Disclosure) ([]byte, error) {
	reg, e := a.node.Cluster.Registry(), &q.Record.Encounter
	setup, err := reg.Cluster()
	if err != nil {
		return nil, err
	}
	h := &dossier.Hit{Disclosed: a.newDisclosed(setup, q.By, q.Recipient, q.Reason), Record: q.Record}
	from := min(e.At, q.Record.OpenedAt) // The searching node's clock may have been ahead.
	asked := evidence.EvidenceQuery{Query: e.Query, Record: q.Record.ID, Entry: e.Entry, From: from}
	asked.Post, _ = watchlist.SplitAccount(e.By)
	for _, other := range q.View.Records[1:] {
		asked.Siblings += " " + string(other.ID)
		asked.From = min(asked.From, other.ReferredAt())
	}
	if h.Overview, err = a.completeView(ctx, q.View, nil); err != nil {
		return nil, err
	}
	if h.Logs, err = a.node.Evidence.Evidence(ctx, asked); err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	if err := a.addEntry(ctx, h, setup.Origin.Country, files); err != nil {
		return nil, err
	}
	if c := h.Record.Compared; c != nil && (h.Entry == nil || h.Entry.Revision != c.Revision) {
		h.Compared = c
	}
	if e := q.View.Warrants[0].Entry; e != nil {
		h.Alert = lifecycle.Extract(e)
		h.Alert.Person = ""
	}
	if h.Stop, err = a.describeStop(ctx, &h.Record, cmp.Or(h.Compared, h.Entry)); err != nil {
		return nil, err
	}
	people, version, err := findReferences(h)
	if err != nil {
		return nil, err
	}
	if err := a.addCalibration(ctx, h, version, files); err != nil {
		return nil, err
	}
	if h.Calibration != nil && h.Calibration.Decision != nil {
		people = append(people, h.Calibration.Decision.By)
	}
	if err := a.addNames(&h.Disclosed, people); err != nil {
		return nil, err
	}
	if err := h.NoteGaps(); err != nil {
		return nil, err
	}
	if at := &h.Record.Encounter; h.Nodes[at.Node] == "" { // An edge post, or a node that was removed since.
		h.Nodes[at.Node] = cmp.Or(asked.Post, at.Post, string(at.Node))
		isItsLog := func(l evidence.NodeEvidence) bool { return l.Node == at.Node || (l.Post != "" && l.Post == asked.Post) }
		if h.LacksSearch && !slices.ContainsFunc(h.Logs, isItsLog) {
			h.Logs = append(h.Logs, evidence.NodeEvidence{Node: at.Node, Missing: true})
		}
	}
	h.Witnesses = a.node.Evidence.Witnesses(ctx, h.Checkpoints())
	return dossier.Pack(h, files, setup.CACert, a.node.Evidence)
}

// fetchTraveller returns the attachment of a hit or an arrest. That of any other record is on no paper.
func (a evidenceAdapter) fetchTraveller(
	ctx context.Context, record *watchlist.Adjudication,
) (*watchlist.Attachment, watchlist.AttachmentState, error) {
	if record.Status != watchlist.VerdictConfirmed && !record.HadCustody() {
		return nil, dossier.TravellerWithheld, nil
	}
	return a.node.Referrals.Attachment(ctx, record)
}

// describeStop fetches the traveller of a hit, and sets them beside the entry.
func (a evidenceAdapter) describeStop(ctx context.Context, record *watchlist.Adjudication, e *watchlist.Entry) (dossier.Stop, error) {
	attachment, state, err := a.fetchTraveller(ctx, record)
	if err != nil {
		return dossier.Stop{}, err
	}
	return dossier.NewStop(a.spellings(), record, attachment, state, e)
}

// newDisclosed returns the header that all files for a court share.
func (a evidenceAdapter) newDisclosed(setup command.ClusterSetup, by, recipient, reason string) dossier.Disclosed {
	return dossier.Disclosed{
		Cluster: setup.ClusterID, Origin: setup.Origin, MadeAt: a.node.Cluster.Now().UTC().Truncate(time.Millisecond),
		MadeBy: by, Recipient: recipient, Reason: reason,
		Accounts: map[string]string{}, Nodes: map[watchlist.NodeID]string{},
	}
}

// addNames adds the names of the accounts and nodes.
func (a evidenceAdapter) addNames(out *dossier.Disclosed, people []string) error {
	for _, id := range people {
		out.Accounts[id] = a.accountName(id)
	}
	members, err := a.node.Cluster.Registry().Members()
	for _, m := range members {
		out.Nodes[m.ID] = m.Name
	}
	for _, l := range out.Logs {
		if l.Post != "" {
			out.Nodes[l.Node] = l.Post
		} else if l.Copy != nil && l.Copy.Post != "" {
			out.Nodes[l.Node] = l.Name
		} else if l.Name != "" && out.Nodes[l.Node] == "" {
			out.Nodes[l.Node] = fmt.Sprintf("%s (%.8s)", l.Name, l.Node) // A present member may have the same name.
		}
	}
	return err
}

// Journal implements backend.Evidence.
func (a evidenceAdapter) Journal(ctx context.Context, q backend.JournalDisclosure) ([]byte, error) {
	setup, err := a.node.Cluster.Registry().Cluster()
	if err != nil {
		return nil, err
	}
	j, err := a.gatherJournal(ctx, setup, q)
	if err != nil {
		return nil, err
	}
	j.Witnesses = a.node.Evidence.Witnesses(ctx, j.Checkpoints())
	return dossier.PackJournal(j, setup.CACert, a.node.Evidence)
}

// gatherJournal asks every node for its events, and names their accounts and nodes.
func (a evidenceAdapter) gatherJournal(
	ctx context.Context, setup command.ClusterSetup, q backend.JournalDisclosure,
) (*dossier.Journal, error) {
	j := &dossier.Journal{Disclosed: a.newDisclosed(setup, q.By, q.Recipient, q.Reason), Asked: evidence.JournalQuery{
		From: q.From.UnixMilli(), Until: q.Until.UnixMilli(), Entry: q.Entry, Account: q.Account, Post: q.Post,
	}}
	var err error
	if j.Logs, err = a.node.Evidence.Journal(ctx, j.Asked); err != nil {
		return nil, err
	}
	people := []string{q.By, q.Account}
	for _, l := range j.Logs {
		for i := range l.Events {
			ev, err := l.OpenEvent(i)
			if err != nil {
				return nil, err
			}
			people = append(people, ev.Principal)
		}
	}
	if err := a.addNames(&j.Disclosed, people); err != nil {
		return nil, err
	}
	return j, nil
}

// ReadTrail implements backend.Evidence.
func (a evidenceAdapter) ReadTrail(ctx context.Context, q backend.JournalDisclosure) (backend.Trail, error) {
	setup, err := a.node.Cluster.Registry().Cluster()
	if err != nil {
		return backend.Trail{}, err
	}
	j, err := a.gatherJournal(ctx, setup, q)
	if err != nil {
		return backend.Trail{}, err
	}
	trail, err := j.ReadTrail()
	if err != nil {
		return backend.Trail{}, err
	}
	out := backend.Trail{NextUntil: trail.NextUntil, Names: j.Accounts}
	for _, l := range slices.Backward(trail.Lines) {
		out.Events = append(out.Events, backend.TrailEvent{
			AuditEvent: l.AuditEvent, Node: l.Node, Refreshes: l.Refreshes, RefreshedAt: l.RefreshedAt,
		})
	}
	for _, g := range trail.Gaps {
		out.Gaps = append(out.Gaps, backend.TrailGap{Node: g.Node, Reason: g.Reason, Since: g.Since})
	}
	for _, p := range j.Parts() {
		out.Nodes = append(out.Nodes, p.Node)
	}
	return out, nil
}

// ReadGaps tells the API what a file of Dossier or Journal lacks.
func (evidenceAdapter) ReadGaps(file []byte) (gaps []backend.TrailGap, _ error) {
	trail, err := dossier.ReadGaps(file)
	for _, g := range trail.Gaps {
		gaps = append(gaps, backend.TrailGap{Node: g.Node, Reason: g.Reason, Since: g.Since})
	}
	return gaps, err
}

// addEntry adds the entry as it was at the time of the search, and its photos.
func (a evidenceAdapter) addEntry(ctx context.Context, h *dossier.Hit, own watchlist.Country, files map[string][]byte) error {
	e := &h.Record.Encounter
	if e.Entry.Origin() != own {
		h.Absent = dossier.AbsentForeign
		return nil
	}
	now, err := a.node.Cluster.Registry().Entry(e.Entry)
	if errors.Is(err, watchlist.ErrNotFound) {
		h.Absent = dossier.AbsentErased
		return nil
	}
	if err != nil {
		return err
	}
	if now.Revision != e.Revision {
		x, err := a.node.Cluster.Registry().Exhibit(e.Entry, e.Revision)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
		if now = x.Entry; now == nil {
			h.Absent = dossier.AbsentChanged
			return nil
		}
	}
	h.Entry = now.Clone()
	h.Entry.Distinct, h.Entry.Person = nil, "" // They name other entries, which the court has not asked for.
	return addPhotos(ctx, a.node.Cluster.Blobs, h, files)
}

// photoSource returns photos. The error wraps watchlist.ErrNotFound if no node has the photo.
type photoSource interface {
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
}

// addPhotos adds the photos of the hit's entry, and lists those that no node has.
func addPhotos(ctx context.Context, from photoSource, h *dossier.Hit, files map[string][]byte) error {
	for i := range h.Entry.Faces {
		f := &h.Entry.Faces[i]
		f.Template = nil
		if f.Photo == "" {
			continue
		}
		photo, err := from.Get(ctx, f.Photo)
		switch {
		case err == nil:
			files[dossier.PhotoFile(f.Photo)] = photo
		case errors.Is(err, watchlist.ErrNotFound) && ctx.Err() == nil:
			h.MissingPhotos = append(h.MissingPhotos, f.Photo)
		default:
			return err
		}
	}
	return nil
}

// findReferences returns the accounts that a hit mentions, and the version of the calibration that its search used.
func findReferences(h *dossier.Hit) (people []string, calibration string, err error) {
	people = []string{h.MadeBy, h.Record.Encounter.By}
	if c := h.Stop.Correction; c != nil {
		people = append(people, c.By)
	}
	for _, s := range h.Record.Steps {
		people = append(people, s.By)
	}
	people = append(people, h.ListAccounts()...)
	for _, l := range h.Logs {
		for i := range l.Events {
			ev, err := l.OpenEvent(i)
			if err != nil {
				return nil, "", err
			}
			people = append(people, ev.Principal)
			if ev.Kind == watchlist.AuditSearch && ev.Query == h.Record.Encounter.Query {
				calibration = ev.Models["calibration"]
			}
		}
	}
	return people, calibration, nil
}

// addCalibration adds the calibration that the face score was judged by.
func (a evidenceAdapter) addCalibration(ctx context.Context, h *dossier.Hit, version string, files map[string][]byte) error {
	if version == "" {
		return nil
	}
	c := &dossier.Calibration{Version: version}
	file, report := a.calibrations.Shipped()
	decisions, err := a.node.Cluster.Registry().Calibrations()
	if err != nil {
		return err
	}
	for i := range decisions {
		if decisions[i].Version != version {
			continue
		}
		c.Decision = &decisions[i]
		if file, err = a.node.Cluster.Blobs.Get(ctx, c.Decision.File); err != nil {
			return err
		}
		if report, err = a.calibrations.Inspect(file); err != nil {
			return err
		}
	}
	if report.Version != version {
		return nil // The calibration was shipped with a release that this node no longer runs.
	}
	c.Model, c.Groups = report.Model, groupErrorRates(report)
	h.Calibration, files["calibration.json"] = c, file
	return nil
}

// groupErrorRates returns the error rates that were measured for a calibration, per group of people.
func groupErrorRates(r backend.CalibrationReport) []dossier.Measured {
	byFold := map[string][]dossier.Measured{}
	for _, f := range r.Folds {
		byFold[f.Fold] = append(byFold[f.Fold], dossier.Measured{
			Group: f.Group, Persons: f.Persons, FMR: f.SharedFMR, Strangers: f.ImpostorPairs, FNMR: f.SharedFNMR, Mated: f.MatedPairs,
		})
	}
	return dossier.PoolFolds(byFold)
}

// accountName returns "Full name (login)" as far as these are known, or else the id.
func (a evidenceAdapter) accountName(id string) string {
	login := cmp.Or(a.NameActor(id), id)
	if name := a.node.Records.FindFullName(id); name != "" {
		return name + " (" + login + ")"
	}
	return login
}

// NameActor implements backend.Evidence.
func (a evidenceAdapter) NameActor(id string) string {
	if u, err := a.node.Cluster.Registry().User(watchlist.UserID(id)); err == nil {
		return u.Login
	}
	if k, err := a.node.Cluster.Registry().APIKey(watchlist.KeyID(id)); err == nil {
		return k.Label
	}
	if m, err := a.node.Cluster.Registry().Member(watchlist.NodeID(id)); err == nil {
		return m.Name
	}
	return a.node.Records.FindLogin(id)
}
