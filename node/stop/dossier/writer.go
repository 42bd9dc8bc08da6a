package dossier

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/node/audit/evidence"
	"vigie/node/feed/upstream"
	"vigie/node/search"
	"vigie/node/stop"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/names"
	"vigie/watchlist/stop/lifecycle"
)

// Writer gathers what goes on a stop's papers and into the signed files for a court.
type Writer struct {
	Cluster      *cluster.Node
	Evidence     *evidence.Service
	Records      *stop.LocalRecords
	Referrals    *stop.Referrals
	Upstream     *upstream.Service
	Calibrations search.Reports
	Faces        search.FaceFinder
	// Spellings returns the table of spelling families in force.
	Spellings func() *names.Table
}

// Dossier is the file on a hit.
func (a Writer) Dossier(ctx context.Context, q Disclosure) ([]byte, error) {
	reg, e := a.Cluster.Registry(), &q.Record.Encounter
	setup, err := registry.Cluster.Get(reg)
	if err != nil {
		return nil, err
	}
	h := &Hit{Disclosed: a.newDisclosed(setup, q.By, q.Recipient, q.Reason), Record: q.Record}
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
	if h.Logs, err = a.Evidence.Evidence(ctx, asked); err != nil {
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
	h.Witnesses = a.Evidence.Witnesses(ctx, h.Checkpoints())
	return Pack(h, files, setup.CACert, a.Evidence)
}

// fetchTraveller returns the attachment of a hit or an arrest. That of any other record is on no paper.
func (a Writer) fetchTraveller(
	ctx context.Context, record *watchlist.Adjudication,
) (*watchlist.Attachment, watchlist.AttachmentState, error) {
	if record.Status != watchlist.VerdictConfirmed && !record.HadCustody() {
		return nil, TravellerWithheld, nil
	}
	return a.Referrals.Attachment(ctx, record)
}

// describeStop fetches the traveller of a hit, and sets them beside the entry.
func (a Writer) describeStop(ctx context.Context, record *watchlist.Adjudication, e *watchlist.Entry) (Stop, error) {
	attachment, state, err := a.fetchTraveller(ctx, record)
	if err != nil {
		return Stop{}, err
	}
	return NewStop(a.Spellings(), record, attachment, state, e)
}

// newDisclosed returns the header that all files for a court share.
func (a Writer) newDisclosed(setup command.ClusterSetup, by, recipient, reason string) Disclosed {
	return Disclosed{
		Cluster: setup.ClusterID, Origin: setup.Origin, MadeAt: a.Cluster.Now().UTC().Truncate(time.Millisecond),
		MadeBy: by, Recipient: recipient, Reason: reason,
		Accounts: map[string]string{}, Nodes: map[watchlist.NodeID]string{},
	}
}

// addNames adds the names of the accounts and nodes.
func (a Writer) addNames(out *Disclosed, people []string) error {
	for _, id := range people {
		out.Accounts[id] = a.accountName(id)
	}
	members, err := a.Cluster.Registry().Members()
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

// Journal is what was done in a time, by the audit logs of all nodes.
func (a Writer) Journal(ctx context.Context, q JournalDisclosure) ([]byte, error) {
	setup, err := registry.Cluster.Get(a.Cluster.Registry())
	if err != nil {
		return nil, err
	}
	j, err := a.gatherJournal(ctx, setup, q)
	if err != nil {
		return nil, err
	}
	j.Witnesses = a.Evidence.Witnesses(ctx, j.Checkpoints())
	return PackJournal(j, setup.CACert, a.Evidence)
}

// gatherJournal asks every node for its events, and names their accounts and nodes.
func (a Writer) gatherJournal(
	ctx context.Context, setup command.ClusterSetup, q JournalDisclosure,
) (*Journal, error) {
	j := &Journal{Disclosed: a.newDisclosed(setup, q.By, q.Recipient, q.Reason), Asked: evidence.JournalQuery{
		From: q.From.UnixMilli(), Until: q.Until.UnixMilli(), Entry: q.Entry, Account: q.Account, Post: q.Post,
	}}
	var err error
	if j.Logs, err = a.Evidence.Journal(ctx, j.Asked); err != nil {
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

// ReadTrail gathers what Evidence.Journal would put into a file.
func (a Writer) ReadTrail(ctx context.Context, q JournalDisclosure) (TrailPage, error) {
	setup, err := registry.Cluster.Get(a.Cluster.Registry())
	if err != nil {
		return TrailPage{}, err
	}
	j, err := a.gatherJournal(ctx, setup, q)
	if err != nil {
		return TrailPage{}, err
	}
	trail, err := j.ReadTrail()
	if err != nil {
		return TrailPage{}, err
	}
	out := TrailPage{NextUntil: trail.NextUntil, Names: j.Accounts}
	for _, l := range slices.Backward(trail.Lines) {
		out.Events = append(out.Events, TrailEvent{
			AuditEvent: l.AuditEvent, Node: l.Node, Refreshes: l.Refreshes, RefreshedAt: l.RefreshedAt,
		})
	}
	out.Gaps = watchlist.Map(trail.Gaps, func(g gap) TrailGap { return TrailGap{Node: g.Node, Reason: g.Reason, Since: g.Since} })
	out.Nodes = watchlist.Map(j.Parts(), func(p Part) string { return p.Node })
	return out, nil
}

// ReadGaps tells the API what a file of Dossier or Journal lacks.
func (Writer) ReadGaps(file []byte) (gaps []TrailGap, _ error) {
	trail, err := ReadGaps(file)
	return watchlist.Map(trail.Gaps, func(g gap) TrailGap { return TrailGap{Node: g.Node, Reason: g.Reason, Since: g.Since} }), err
}

// addEntry adds the entry as it was at the time of the search, and its photos.
func (a Writer) addEntry(ctx context.Context, h *Hit, own watchlist.Country, files map[string][]byte) error {
	e := &h.Record.Encounter
	if e.Entry.Origin() != own {
		h.Absent = AbsentForeign
		return nil
	}
	now, err := a.Cluster.Registry().Entry(e.Entry)
	if errors.Is(err, watchlist.ErrNotFound) {
		h.Absent = AbsentErased
		return nil
	}
	if err != nil {
		return err
	}
	if now.Revision != e.Revision {
		x, err := registry.Exhibits.Get(a.Cluster.Registry(), registry.ExhibitKey(e.Entry, e.Revision))
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
		if now = x.Entry; now == nil {
			h.Absent = AbsentChanged
			return nil
		}
	}
	h.Entry = now.Clone()
	h.Entry.Distinct, h.Entry.Person = nil, "" // They name other entries, which the court has not asked for.
	return addPhotos(ctx, a.Cluster.Blobs, h, files)
}

// photoSource returns photos. The error wraps watchlist.ErrNotFound if no node has the photo.
type photoSource interface {
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
}

// addPhotos adds the photos of the hit's entry, and lists those that no node has.
func addPhotos(ctx context.Context, from photoSource, h *Hit, files map[string][]byte) error {
	for i := range h.Entry.Faces {
		f := &h.Entry.Faces[i]
		f.Template = nil
		if f.Photo == "" {
			continue
		}
		photo, err := from.Get(ctx, f.Photo)
		switch {
		case err == nil:
			files[PhotoFile(f.Photo)] = photo
		case errors.Is(err, watchlist.ErrNotFound) && ctx.Err() == nil:
			h.MissingPhotos = append(h.MissingPhotos, f.Photo)
		default:
			return err
		}
	}
	return nil
}

// findReferences returns the accounts that a hit mentions, and the version of the calibration that its search used.
func findReferences(h *Hit) (people []string, calibration string, err error) {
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
func (a Writer) addCalibration(ctx context.Context, h *Hit, version string, files map[string][]byte) error {
	if version == "" {
		return nil
	}
	c := &Calibration{Version: version}
	file, report := a.Calibrations.Shipped()
	decisions, err := registry.Calibrations.List(a.Cluster.Registry())
	if err != nil {
		return err
	}
	for i := range decisions {
		if decisions[i].Version != version {
			continue
		}
		c.Decision = &decisions[i]
		if file, err = a.Cluster.Blobs.Get(ctx, c.Decision.File); err != nil {
			return err
		}
		if report, err = a.Calibrations.Inspect(file); err != nil {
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
func groupErrorRates(r search.CalibrationReport) []Measured {
	byFold := map[string][]Measured{}
	for _, f := range r.Folds {
		byFold[f.Fold] = append(byFold[f.Fold], Measured{
			Group: f.Group, Persons: f.Persons, FMR: f.SharedFMR, Strangers: f.ImpostorPairs, FNMR: f.SharedFNMR, Mated: f.MatedPairs,
		})
	}
	return PoolFolds(byFold)
}

// accountName returns "Full name (login)" as far as these are known, or else the id.
func (a Writer) accountName(id string) string {
	login := cmp.Or(a.NameActor(id), id)
	if name := a.Records.FindFullName(id); name != "" {
		return name + " (" + login + ")"
	}
	return login
}

// NameActor returns the login, key label or node name for an id of the log, or "" if it is unknown.
func (a Writer) NameActor(id string) string {
	if u, err := a.Cluster.Registry().User(watchlist.UserID(id)); err == nil {
		return u.Login
	}
	if k, err := a.Cluster.Registry().APIKey(watchlist.KeyID(id)); err == nil {
		return k.Label
	}
	if m, err := a.Cluster.Registry().Member(watchlist.NodeID(id)); err == nil {
		return m.Name
	}
	return a.Records.FindLogin(id)
}
