package incident

import (
	"cmp"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// listOthers returns the entries that count as shown to an account. A list keeper's work is on all entries of his own service, so
// these count only in a match.
func listOthers(e *watchlist.AuditEvent, shown []watchlist.EntryID, owns func(string, watchlist.EntryID) bool) []watchlist.EntryID {
	if e.Role != watchlist.RoleKeeper || e.Operation == "match" {
		return shown
	}
	return slices.DeleteFunc(slices.Clone(shown), func(id watchlist.EntryID) bool { return owns(e.Authority, id) })
}

// owns reports whether an entry belongs to a service of this country. "" is the service that runs the cluster.
func (d *Detector) owns(service string, id watchlist.EntryID) bool {
	setup, err := registry.Cluster.Get(d.node.Registry())
	if err != nil {
		return false
	}
	owner := watchlist.Origin{Country: id.Origin()}
	if e, err := d.node.Registry().Entry(id); err == nil {
		owner = e.Origin
	} else if owner.Authority, err = d.node.Registry().ErasedOwner(id); err != nil {
		return false
	}
	host := setup.Origin
	reader := watchlist.Origin{Country: host.Country, Authority: cmp.Or(service, host.Authority)}
	return d.node.Replica.FSM.Between().SameOwner(owner, reader, host.Authority)
}
