// Package transport carries everything that nodes say to each other over one
// TCP port with TLS 1.3. The protocol is chosen by ALPN:
//
//	vigie-raft/1   raft's own RPC stream, mutual TLS
//	vigie-node/1   the control plane: HTTP/1.1 between members, mutual TLS
//	vigie-join/1   admission of a new node: HTTP/1.1, no client certificate
//
// On the first two, each side checks that the other's certificate chains to the
// cluster's authority, names this cluster, and is allowed by the Directory,
// which compares the key with the one pinned in the replicated member record.
// The dialling side also checks that it reached the node it meant to. Checks
// run on resumed sessions too. Sweep closes connections of members that have
// been removed since.
//
// raft server addresses are node ids here: Dial resolves an id through the
// Directory at each connection, so a node may change its address without a
// change of the raft configuration.
//
// Limits: handshakes have a deadline, a cap in total and one per address (the
// address with the most gives way to one with fewer, so that silent strangers
// keep no member out), connections are capped in total and per member, bulk
// transfers have connections of their own, join connections are few and rate limited, headers and bodies
// are bounded, dead peers are found by TCP keepalive.
//
// Start order: Listen binds the port (so that its address is known), Serve
// begins to accept. Close stops accepting, closes every connection and waits
// for the goroutines.
//
// The code in address*.go lets a node run on a machine that has lost the IP address of its configuration, as after a new DHCP lease.
//
// The node keeps its ports at that address, so they work again as soon as it returns. It never moves to another address by itself, because
// that may belong to another network.
//
// The code in rpc*.go carries requests between the nodes of a cluster, as CBOR over HTTP.
//
// A server registers a function with Handle, or calls ReadRequest and Reply. A client calls Post, or RoundTrip for a body that is not CBOR.
// The host name in a request is a node id, which the transport resolves and authenticates. An error that has a wire code still matches
// errors.Is on the client.
package transport
