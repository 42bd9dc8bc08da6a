// Package upkeep erases records whose retention period has ended, and purges them from the node's disk.
//
// Fill in a Service and keep Run going. The leader proposes the erasures. Every node then deletes the photos,
// log entries and snapshots that still hold erased records, and the audit events that are too old. Watermark
// tells how far a node has got; members learn it from each other's progress, so the package has no peer routes.
//
// The code in rotateauthority.go, rotateclusterkey.go, rotatederive.go, rotatenodekey.go, rotation.go and rotatetlskey.go replaces a
// running node's keys and the cluster's certificate authority.
//
// Fill in a Service, call Register, and keep RunNodeKey, RunClusterKey and RunCertificate going. RotateNodeKey,
// RotateClusterKey, RotateTLSKey and RotateAuthority only begin a rotation. The loops finish it, also after a
// restart, and Keys and Authority report the progress. A new key is always stored before it is used.
//
// The code in restoreadvice.go, differences.go and differencewords.go finds what people may have decided otherwise than a restored or
// recovered cluster has it. It reads the gaps of records, the unconfirmed clearances and the decisions that edge posts have returned, and
// says for each what to do.
package upkeep
