// Package trail copies audit logs between machines, outside the raft log.
//
// An edge post sends its log to one node of its home with an Uplink. Every member's Service passes its own log, and all copies that
// it holds, to every voter. A receiver's Store only ever appends: events that continue no copy begin another one, and open an incident.
package trail
