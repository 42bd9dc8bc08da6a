// Package evidence proves what the audit logs of a cluster's members contain.
//
// Fill in a Service, call Register with the control plane and keep Run going. Run replicates checkpoints of the
// node's audit log, after which the node cannot change its log unnoticed. Evidence and Journal collect signed
// excerpts from all members, each event with a proof against a checkpoint. Searches adds up the members' searches.
//
// The code in trail*.go copies audit logs between machines, outside the raft log.
//
// An edge post sends its log to one node of its home with an Uplink. Every member's Trails passes its own log, and all copies that it
// holds, to every voter. A receiver's TrailStore only ever appends: events that continue no copy begin another one, and open an incident.
package evidence
