package list

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/edition"
)

// serviceMark stands between a batch's name and its service in the stored id. No client's name holds it.
const serviceMark = "@"

// NameBatch returns the name that the client gave a stored batch.
func NameBatch(id watchlist.BatchID) string {
	name, _, _ := strings.Cut(string(id), serviceMark)
	return name
}

// ResolveBatch returns the stored id of the batch that a caller of a service gives a name. That is the name alone for the service that
// runs the cluster. prefix is that of the kind of batch.
func (s *Imports) ResolveBatch(caller, service, prefix, name string, isUndo bool) (watchlist.BatchID, error) {
	plain := watchlist.BatchID(name)
	host := s.Cluster.Origin()
	if service == "" || watchlist.SameOffice(service, host.Authority) {
		return plain, nil
	}
	scoped := watchlist.BatchID(fmt.Sprintf("%s%s%.8x", name, serviceMark, sha256.Sum256([]byte(watchlist.OfficeKey(service)))))
	batches, err := s.Registry.Batches()
	find := func(id watchlist.BatchID) int {
		return slices.IndexFunc(batches, func(b watchlist.Batch) bool { return string(b.ID) == prefix+string(id) })
	}
	// Earlier releases stored every batch under its name alone.
	if at := find(plain); at >= 0 && find(scoped) < 0 && (isUndo || batches[at].Actor == caller) {
		return plain, err
	}
	return scoped, err
}

// HasSettingsOf reports whether a named list has its present settings from a batch.
func (s *Imports) HasSettingsOf(batch watchlist.BatchID) (bool, error) {
	all, err := registry.ListSources.List(s.Registry)
	return slices.ContainsFunc(all, func(s watchlist.ListSource) bool { return s.Batch == batch }), err
}

// ListSuperseded returns the entries that a batch has withdrawn and whose persons were entered anew since. What has become of the
// newer entry stands, even an acquittal, so an undo leaves the older one withdrawn.
func (s *Imports) ListSuperseded(ctx context.Context, batch watchlist.BatchID) ([]watchlist.EntryID, error) {
	var withdrawn, newer []*watchlist.Entry
	for e, err := range s.EachEntry(ctx, listing.PickRows(s.Listing.ListGroups(), pickWithdrawn)) {
		if err != nil {
			return nil, err
		}
		last, err := s.FindLastChange(e)
		if err != nil {
			return nil, err
		}
		if last.Batch == batch && last.Op == string(command.OpWithdraw) {
			withdrawn = append(withdrawn, e)
		}
	}
	if len(withdrawn) == 0 {
		return nil, nil
	}
	first := slices.MinFunc(withdrawn, func(a, b *watchlist.Entry) int { return cmp.Compare(a.UpdatedAt, b.UpdatedAt) })
	pickNewer := func(g listing.Group) []*listing.Row {
		return slices.DeleteFunc(slices.Clone(g), func(r *listing.Row) bool { return r.CreatedAt <= first.UpdatedAt })
	}
	for e, err := range s.EachEntry(ctx, listing.PickRows(s.ListOwnGroups(first.Origin), pickNewer)) {
		if err != nil {
			return nil, err
		}
		last, err := s.FindLastChange(e)
		if err != nil {
			return nil, err
		}
		isUndone := last.Op == watchlist.ChangeUndo && e.Status == watchlist.StatusWithdrawn
		if !isUndone && last.Batch != batch {
			newer = append(newer, e)
		}
	}
	return edition.FindSuperseded(withdrawn, newer), nil
}

// FindLastChange returns the change that made an entry what it is, or the zero value.
func (s *Imports) FindLastChange(e *watchlist.Entry) (last watchlist.EntryChange, _ error) {
	history, err := s.Registry.EntryChanges(e.ID)
	if len(history) > 0 {
		last = history[len(history)-1]
	}
	return last, err
}
