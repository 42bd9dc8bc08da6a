// Package feedserve is the origin's half of the exchange with partner countries: it
// serves each partner the feed to it, writes the same as a file for a courier, and has
// the leader renew the feeds.
//
// The feeds themselves are replicated state (cluster/fsm derives them, cluster/registry
// holds them); what is served is a function of that state, so any node can serve, also
// one that is cut off from the others: it then says honestly how old its list is.
// docs/feed-format.md has the bytes and the paths.
//
// A partner proves itself by a TLS key whose hash stands on its card. There is no
// authority between countries, and a stranger does not get past the handshake. Trees are
// built in memory when a partner first asks, and follow the registry from then on.
//
// The code in homeaddress.go lets a linked edge post follow the addresses of its home.
package feedserve
