package server

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"vigie/api"
	"vigie/cluster"
	"vigie/internal/dossier"
	"vigie/internal/galleries"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// evidenceDesk makes the file on a hit for the API.
type evidenceDesk struct {
	node         *cluster.Node
	calibrations galleries.Reports
}

// Dossier implements api.Evidence.
func (d evidenceDesk) Dossier(ctx context.Context, q api.Disclosure) ([]byte, error) {
	reg, e := d.node.Registry(), &q.Record.Encounter
	setup, err := reg.Cluster()
	if err != nil {
		return nil, err
	}
	h := &dossier.Hit{Disclosed: disclosed(setup, q.By, q.Recipient, q.Reason), Record: q.Record}
	from := min(e.At, q.Record.OpenedAt) // the searching node's clock may have been ahead
	if h.Logs, err = d.node.Evidence(ctx, cluster.EvidenceQuery{Query: e.Query, Record: q.Record.ID, Entry: e.Entry, From: from}); err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	if err := d.entry(ctx, h, setup.Origin.Country, files); err != nil {
		return nil, err
	}
	people, version, err := spokenOf(h)
	if err != nil {
		return nil, err
	}
	if err := d.calibration(ctx, h, version, files); err != nil {
		return nil, err
	}
	if h.Calibration != nil && h.Calibration.Decision != nil {
		people = append(people, h.Calibration.Decision.By)
	}
	if err := d.name(&h.Disclosed, people); err != nil {
		return nil, err
	}
	if at := &h.Record.Encounter; h.Nodes[at.Node] == "" { // an edge post, or a node that was removed since
		h.Nodes[at.Node] = cmp.Or(at.Post, string(at.Node))
		if !slices.ContainsFunc(h.Logs, func(l cluster.NodeEvidence) bool { return l.Node == at.Node }) {
			h.Logs = append(h.Logs, cluster.NodeEvidence{Node: at.Node, Missing: true})
		}
	}
	h.Witnesses = d.node.Witnesses(ctx, h.Checkpoints())
	return dossier.Pack(h, files, setup.CACert, d.node)
}

// disclosed begins a file for an authority.
func disclosed(setup command.ClusterSetup, by, recipient, reason string) dossier.Disclosed {
	return dossier.Disclosed{
		Cluster: setup.ClusterID, Origin: setup.Origin, MadeAt: time.Now().UTC().Truncate(time.Millisecond), MadeBy: by, Recipient: recipient, Reason: reason,
		Accounts: map[string]string{}, Nodes: map[watchlist.NodeID]string{},
	}
}

// name adds what accounts and nodes are called.
func (d evidenceDesk) name(out *dossier.Disclosed, people []string) error {
	for _, id := range people {
		out.Accounts[id] = d.account(id)
	}
	members, err := d.node.Registry().Members()
	for _, m := range members {
		out.Nodes[m.ID] = m.Name
	}
	for _, l := range out.Logs {
		if l.Post != "" {
			out.Nodes[l.Node] = l.Post
		}
	}
	return err
}

// Journal implements api.Evidence.
func (d evidenceDesk) Journal(ctx context.Context, q api.JournalDisclosure) ([]byte, error) {
	setup, err := d.node.Registry().Cluster()
	if err != nil {
		return nil, err
	}
	j := &dossier.Journal{Disclosed: disclosed(setup, q.By, q.Recipient, q.Reason), Asked: cluster.JournalQuery{
		From: q.From.UnixMilli(), Until: q.Until.UnixMilli(), Entry: q.Entry, Account: q.Account, Post: q.Post,
	}}
	if j.Logs, err = d.node.Journal(ctx, j.Asked); err != nil {
		return nil, err
	}
	people := []string{q.By, q.Account}
	for _, l := range j.Logs {
		for i := range l.Events {
			ev, err := l.Events[i].Open()
			if err != nil {
				return nil, err
			}
			people = append(people, ev.Principal)
		}
	}
	if err := d.name(&j.Disclosed, people); err != nil {
		return nil, err
	}
	j.Witnesses = d.node.Witnesses(ctx, j.Checkpoints())
	return dossier.PackJournal(j, setup.CACert, d.node)
}

// entry adds the entry as it stood, and its photos.
func (d evidenceDesk) entry(ctx context.Context, h *dossier.Hit, own watchlist.Country, files map[string][]byte) error {
	e := &h.Record.Encounter
	if e.Entry.Origin() != own {
		h.Absent = dossier.AbsentForeign
		return nil
	}
	now, err := d.node.Registry().Entry(e.Entry)
	if errors.Is(err, watchlist.ErrNotFound) {
		h.Absent = dossier.AbsentErased
		return nil
	}
	if err != nil {
		return err
	}
	if now.Revision != e.Revision {
		x, err := d.node.Registry().Exhibit(e.Entry, e.Revision)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
		if now = x.Entry; now == nil {
			h.Absent = dossier.AbsentChanged
			return nil
		}
	}
	h.Entry = now.Clone()
	h.Entry.Distinct = nil // names other entries
	return addPhotos(ctx, d.node.Blobs(), h, files)
}

// photoSource gives photos; the error wraps watchlist.ErrNotFound for one that no node has.
type photoSource interface {
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
}

// addPhotos adds the photos of a file's entry, and names those that are nowhere.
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

// spokenOf lists the accounts that a file speaks of, and gives the calibration that the
// search went by.
func spokenOf(h *dossier.Hit) (people []string, calibration string, err error) {
	people = []string{h.MadeBy, h.Record.Encounter.By}
	for _, s := range h.Record.Steps {
		people = append(people, s.By)
	}
	for _, l := range h.Logs {
		for i := range l.Events {
			ev, err := l.Events[i].Open()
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

// calibration adds what the score of a face was worth.
func (d evidenceDesk) calibration(ctx context.Context, h *dossier.Hit, version string, files map[string][]byte) error {
	if version == "" {
		return nil
	}
	c := &dossier.Calibration{Version: version}
	file, report := d.calibrations.Shipped()
	decisions, err := d.node.Registry().Calibrations()
	if err != nil {
		return err
	}
	for i := range decisions {
		if decisions[i].Version != version {
			continue
		}
		c.Decision = &decisions[i]
		if file, err = d.node.Blobs().Get(ctx, c.Decision.File); err != nil {
			return err
		}
		if report, err = d.calibrations.Inspect(file); err != nil {
			return err
		}
	}
	if report.Version != version {
		return nil // of a release that this node does not run any more
	}
	c.Model, c.Groups = report.Model, measured(report)
	h.Calibration, files["calibration.json"] = c, file
	return nil
}

// measured gives what a calibration was measured at, per group of people.
func measured(r api.CalibrationReport) []dossier.Measured {
	out := make([]dossier.Measured, len(r.Folds))
	for i, f := range r.Folds {
		out[i] = dossier.Measured{Group: f.Group, Persons: f.Persons, FMR: f.SharedFMR, Strangers: f.ImpostorPairs, FNMR: f.SharedFNMR, Mated: f.MatedPairs}
	}
	return dossier.Pool(out)
}

// account names whoever an id stands for.
func (d evidenceDesk) account(id string) string {
	if u, err := d.node.Registry().User(watchlist.UserID(id)); err == nil {
		return u.Login
	}
	if k, err := d.node.Registry().APIKey(watchlist.KeyID(id)); err == nil {
		return k.Label
	}
	return id
}
