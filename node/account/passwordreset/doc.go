// Package passwordreset gives an account a new password at the request of somebody on a node's own machine, for the
// administrator whom nobody else can help. The request comes through a local socket, whose secret lies in the data folder,
// and is sealed with the node key. Whoever has both could read and change all of the node's data anyway.
//
// No password changes before the audit log and an incident tell of the request.
package passwordreset
