// Package rpc carries requests between the nodes of a cluster, as CBOR over HTTP.
//
// A server registers a function with Handle, or calls ReadRequest and Reply. A client calls Post, or RoundTrip
// for a body that is not CBOR. The host name in a request is a node id, which the transport resolves
// and authenticates. An error that has a wire code still matches errors.Is on the client.
package rpc
