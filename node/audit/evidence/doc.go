// Package evidence proves what the audit logs of a cluster's members contain.
//
// Fill in a Service, call Register with the control plane and keep Run going. Run replicates checkpoints of the
// node's audit log, after which the node cannot change its log unnoticed. Evidence and Journal collect signed
// excerpts from all members, each event with a proof against a checkpoint. Searches adds up the members' searches.
package evidence
