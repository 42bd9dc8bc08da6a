// Package doubles finds members that exist twice: a copy of a running member's machine, and a machine that joins again
// while its old membership stands. A node calls CheckJoin before it admits a member, and keeps one Watch for the copies.
package doubles
