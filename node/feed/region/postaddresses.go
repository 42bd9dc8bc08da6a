package region

import (
	"cmp"
	"net"
	"slices"

	"vigie/cluster/member/pki"
	"vigie/watchlist"
)

const maxPostAddresses = 8

// ListPostAddresses returns the voters' hosts, each with the port on which this node listens for posts.
func (a *Posts) ListPostAddresses() (addresses []string, err error) {
	members, err := a.Registry.Members()
	_, port, _ := net.SplitHostPort(a.Server.Addr())
	for _, m := range members {
		if host, _, err := net.SplitHostPort(m.APIAddr); err == nil && m.Role == watchlist.NodeVoter {
			addresses = append(addresses, net.JoinHostPort(host, cmp.Or(port, pki.PartnersPort)))
		}
	}
	slices.Sort(addresses)
	addresses = slices.Compact(addresses)
	return addresses[:min(len(addresses), maxPostAddresses)], err
}
