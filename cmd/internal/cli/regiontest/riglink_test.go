package regiontest

import (
	"testing"

	"vigie/cluster/clustertest"
)

// Link connects two sites. It has one relay for each side that takes calls.
type Link struct {
	relays []relay
}

type relay struct {
	*clustertest.Link
	target string
}

// addRelay returns an address that leads to target while the link is up.
func (l *Link) addRelay(t testing.TB, target string) string {
	r := relay{clustertest.NewLink(t), target}
	r.LeadTo(target)
	l.relays = append(l.relays, r)
	return r.Addr()
}

// Cut parts the two sites. Their users still reach them.
func (l *Link) Cut() {
	for _, r := range l.relays {
		r.LeadTo("")
	}
}

// Mend ends Cut. The nodes find each other at their next try.
func (l *Link) Mend() {
	for _, r := range l.relays {
		r.LeadTo(r.target)
	}
}
