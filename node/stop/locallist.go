package stop

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// LocalList is the registry with what only this node knows of its alerts: its provisional entries, and the state of its link.
type LocalList struct {
	*registry.Store
	node LocalConfig
}

// NewLocalList returns the list of a node.
func NewLocalList(node LocalConfig) *LocalList { return &LocalList{Store: node.Registry, node: node} }

// Alert returns what this node knows at now of the entry or reported document of a record.
func (l *LocalList) Alert(a *watchlist.Adjudication, now int64) (lifecycle.Alert, error) {
	alert, err := l.Store.Alert(a, now)
	if err != nil {
		return alert, err
	}
	isMissing := alert.Entry == nil && alert.Ended == "" && !a.Document
	if isMissing && (alert.End.Kind != "" || l.hasProvisionalEnded(a, now)) {
		alert.Ended = watchlist.EndingRemoved
	}
	if alert.Ended != "" {
		alert.DoubtEnd(a, !l.node.Stamp().Connected)
	}
	return alert, nil
}

// hasProvisionalEnded reports whether a record is on a provisional entry of this node that was discarded or has run out.
func (l *LocalList) hasProvisionalEnded(a *watchlist.Adjudication, now int64) bool {
	isInForce := func(p watchlist.ProvisionalEntry) bool { return p.Entry.ID == a.EntryID() && p.Matchable(now) }
	return a.Encounter.Revision == 0 && a.Encounter.Node == l.node.Stamp().Node && !slices.ContainsFunc(l.node.Provisional(), isInForce)
}
