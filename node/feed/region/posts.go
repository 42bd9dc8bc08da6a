package region

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Posts invites the edge posts that follow this cluster, and surveys them. It is safe for concurrent use.
type Posts struct {
	Registry *registry.Store
	Server   *feedserve.Server
	// DescribeHome returns this node's own models and calibrations.
	DescribeHome func() watchlist.PostState

	scanner withdrawalScanner
}

// Invite returns the command that invites a post, and the secret invitation with which its machine joins.
func (a *Posts) Invite(name string, addresses []string, code pki.Code) (put command.EdgePostPut, invitation string, err error) {
	own, err := registry.Cluster.Get(a.Registry)
	if err != nil {
		return put, "", err
	}
	if !watchlist.ValidAddresses(addresses) || slices.ContainsFunc(addresses, lacksPort) {
		return put, "", fieldError("/addresses", "malformed", "at most 8 addresses of the form HOST:PORT")
	}
	if _, err := registry.Home.Get(a.Registry); err != nil { // At a post, the command is refused with a better reason.
		if err := a.checkListener(addresses); err != nil {
			return put, "", err
		}
	}
	now, _ := a.Server.Clock()
	b, err := registry.EdgeBorder.Get(a.Registry)
	if errors.Is(err, watchlist.ErrNotFound) {
		b, err = feedserve.NewEdgeBorder(own.Origin.Country, now)
		put.Border = &b
	}
	if err != nil {
		return put, "", err
	}
	inv, post, err := feedserve.NewInvitation(own.Origin, b, name, addresses, code, now)
	if err != nil {
		return put, "", err
	}
	put.Post = post
	invitation, err = inv.Text()
	return put, invitation, err
}

// lacksPort reports whether an address ends in no port's number. To ValidAddresses, which the state machine uses and which so can't
// change, https://HOST is the host "https".
func lacksPort(address string) bool {
	_, err := strconv.ParseUint(address[strings.LastIndex(address, ":")+1:], 10, 16)
	return err != nil
}
