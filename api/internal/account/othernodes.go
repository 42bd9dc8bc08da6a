package account

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/cluster"
	"vigie/node/account"
	"vigie/watchlist"
)

// listOtherNodes returns the other members that a client at clientIP can turn to, by name. A stolen node is left out from the report
// on, even if its removal has to wait.
func (h *Handler) listOtherNodes(status *cluster.Status, clientIP string) ([]client.OtherNode, error) {
	excluded := []watchlist.NodeID{status.ID}
	if len(status.Members) > 1 {
		cases, err := h.Node.Thefts.ListThefts()
		if err != nil {
			return nil, err
		}
		for _, c := range cases {
			excluded = append(excluded, c.Theft.Node)
		}
	}
	var others []client.OtherNode
	for _, m := range status.Members {
		if !slices.Contains(excluded, m.ID) && isUsableAddress(m.APIAddr, clientIP) {
			others = append(others, client.OtherNode{Name: m.Name, Url: "https://" + m.APIAddr})
		}
	}
	slices.SortFunc(others, func(a, b client.OtherNode) int { return cmp.Compare(a.Name, b.Name) })
	return others, nil
}

// isUsableAddress reports whether a host and port can lead a client to a node. A loopback address can only on the node's own machine.
func isUsableAddress(address, clientIP string) bool {
	host, port, err := net.SplitHostPort(address)
	if err != nil || host == "" || port == "" || port == "0" {
		return false
	}
	ip, _ := netip.ParseAddr(host) // A host name gives the zero address, which passes every test below.
	if ip.IsLoopback() || strings.EqualFold(host, "localhost") {
		return net.ParseIP(clientIP).IsLoopback() || clientIP == account.AddressGroup("::1")
	}
	return !ip.Unmap().IsUnspecified() && !ip.IsMulticast() && ip.Zone() == ""
}
