// Package member knows a cluster's members, admits and removes them, and makes raft's configuration follow their records.
//
// LoadDirectory returns the member directory, which tells the transport who may connect and where members are. For a running node, also
// fill in a Service, call Register, put Guard around raft's connections, and keep Run going. The leader calls Reconcile often, and
// RemoveFromRaft before it drops a member's record. "Membership" in cluster/DESIGN.md has the rules.
//
// The code in doublejoin.go and doublewatch.go finds members that exist twice: a copy of a running member's machine, and a machine that
// joins again while its old membership stands. A node calls CheckDoubleJoin before it admits a member, and keeps one DoubleWatch for the
// copies.
package member
