// Package retention erases records whose retention period has ended, and purges them from the node's disk.
//
// Fill in a Service and keep Run going. The leader proposes the erasures. Every node then deletes the photos,
// log entries and snapshots that still hold erased records, and the audit events that are too old. Watermark
// tells how far a node has got; members learn it from each other's progress, so the package has no peer routes.
package retention
