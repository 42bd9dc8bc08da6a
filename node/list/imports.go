package list

import (
	"cmp"
	"slices"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

// Imports answers what an import must know of the stored list. Package edition has the rules that need no more than one entry.
type Imports struct {
	Cluster  *cluster.Node
	Registry *registry.Store
	Listing  *listing.Index
}

// SameOwner reports whether two origins are one service, however each is spelled; see sharing.Policy.SameOwner.
func SameOwner(member *cluster.Node, a, b watchlist.Origin) bool {
	return a == b || member.Replica.FSM.Between().SameOwner(a, b, member.Origin().Authority)
}

// FindDuplicate tells a dry run for which document the state machine would refuse an entry, because another entry of its owner has
// it. old is the entry's stored version, or nil. holder is "" if there is no such document.
func (s *Imports) FindDuplicate(e, old *watchlist.Entry) (document int, holder watchlist.EntryID) {
	now := s.Cluster.Now().UnixMilli()
	for i, d := range e.Documents {
		if old != nil && !old.Ended(now) && slices.ContainsFunc(old.Documents, d.Same) {
			continue
		}
		for _, id := range s.Cluster.Replica.FSM.DocumentHolders(e.Origin.Country, docnum.Normalise(d.Number)) {
			other, err := s.Registry.Entry(id)
			if err == nil && id != e.ID && SameOwner(s.Cluster, other.Origin, e.Origin) && !other.Ended(now) &&
				!e.MayShareDocument(other, true) && slices.ContainsFunc(other.Documents, d.Same) {
				return i, id
			}
		}
	}
	return 0, ""
}

// KeepMerged returns what a list's row makes of a stored entry. e is the entry as the row would leave it. A merged entry has several
// rows, of which none may wipe what another has brought, so only a line that stands for all of them replaces anything. kept and held
// are as in listfile.LimitMergedUpdate.
func (s *Imports) KeepMerged(line *edition.Line, old, e *watchlist.Entry) (_ *watchlist.Entry, kept, held []string, _ error) {
	isRow := line.Update != nil || line.Source.ID != "" || line.Reference != ""
	if old == nil || !isRow || line.Revision > 0 {
		return e, nil, nil, nil
	}
	parts, err := registry.MergedParts.Select(s.Registry, old.ID)
	rows := 0
	if line.Update != nil {
		rows = line.Update.MergedRows
	}
	if err != nil || rows >= len(parts) {
		return e, nil, nil, err
	}
	limited, kept, held := listfile.LimitMergedUpdate(old, e, rows == 0)
	limited.Source, limited.References = cmp.Or(old.Source, e.Source), e.References
	return limited, kept, held, nil
}

// The most entries of a row's name, and of its case, that the row is compared with. A case of more persons singles nobody out.
const (
	maxRivalsByName = 256
	maxRivalsByCase = 32
)

// ListRivals returns all versions of the owner's other entries that have a row's name or case.
func (s *Imports) ListRivals(row *listfile.Identity, own *watchlist.Entry) (rivals []*watchlist.Entry, _ error) {
	byName, byCase := s.Listing.ListRows(listing.ByName), s.Listing.ListRows(listing.ByCase)
	rows := listing.FindByName(byName, row.Name)
	rows = rows[:min(len(rows), maxRivalsByName)]
	if ofCase := listing.FindByCase(byCase, row.CaseReference); len(ofCase) <= maxRivalsByCase {
		rows = slices.Concat(rows, ofCase)
	}
	for _, r := range rows {
		if r.ID == own.ID || !SameOwner(s.Cluster, r.Kind.Value().Origin, own.Origin) {
			continue
		}
		e, err := s.Registry.FindEntry(r.ID)
		if err != nil {
			return nil, err
		}
		if e == nil || e.End.Into == own.ID {
			continue
		}
		changes, err := s.Registry.EntryChanges(e.ID)
		if err != nil {
			return nil, err
		}
		rivals = append(rivals, e)
		for _, c := range changes {
			if c.Before != nil {
				rivals = append(rivals, c.Before)
			}
		}
	}
	return rivals, nil
}
