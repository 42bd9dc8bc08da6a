package watchlist

import (
	"net"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/frozen"
)

// A home vouches for an edge post under the post's own host names and addresses. Each of these belongs to one machine, so that a stolen
// post can pose as no other.

// MaxPostHosts bounds the host names and addresses of an edge post.
const MaxPostHosts = 16

// LoopbackHosts name whichever machine the client runs on.
var LoopbackHosts = []string{"127.0.0.1", "::1", "localhost"}

var hostNameRE = lazyregexp.New(`^[a-z0-9][a-z0-9-]{0,62}(\.[a-z0-9][a-z0-9-]{0,62}){0,7}$`)

// NormaliseHosts returns the usual spelling of each host name or address, sorted and once. It leaves out what is neither.
func NormaliseHosts(typed []string) (hosts []string) {
	for _, host := range typed {
		if ip := net.ParseIP(host); ip != nil && !ip.IsUnspecified() {
			hosts = append(hosts, ip.String())
		} else if host = frozen.ToLower(host); ip == nil && hostNameRE.MatchString(host) {
			hosts = append(hosts, host)
		}
	}
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// ValidPostHosts reports whether hosts are as NormaliseHosts returns them, and not too many.
func ValidPostHosts(hosts []string) bool {
	return len(hosts) <= MaxPostHosts && slices.Equal(hosts, NormaliseHosts(hosts))
}

// FindHostOwner returns the name of another machine as which a post could pose under a host, or "". A stolen post keeps its hosts,
// because the thief has its voucher.
func (p *EdgePost) FindHostOwner(host string, members []Member, posts []EdgePost) string {
	if slices.Contains(LoopbackHosts, host) {
		return ""
	}
	// A certificate's constraint to a name also permits the names below it.
	overlaps := func(other string) bool {
		return other == host || strings.HasSuffix(other, "."+host) || strings.HasSuffix(host, "."+other)
	}
	for _, m := range members {
		api, _, _ := net.SplitHostPort(m.APIAddr)
		if slices.ContainsFunc(NormaliseHosts([]string{api}), overlaps) {
			return m.Name
		}
	}
	for _, other := range posts {
		if other.Feed != p.Feed && (other.RemovedAt == 0 || other.Stolen) && slices.ContainsFunc(other.Hosts, overlaps) {
			return other.Name
		}
	}
	return ""
}

// SplitHosts returns the hosts at which a post serves its tablets, by whether its home vouches for it there.
func (p *EdgePost) SplitHosts() (granted, refused []string) {
	for _, host := range p.WantedHosts {
		if slices.Contains(p.Hosts, host) {
			granted = append(granted, host)
		} else {
			refused = append(refused, host)
		}
	}
	return granted, refused
}
