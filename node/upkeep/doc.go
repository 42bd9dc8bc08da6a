// Package upkeep keeps a node in order: retention, the rotation of keys, dates that end, and the review after a restore.
//
// Retention erases the records whose period has ended, and purges them from the node's disk.
//
// Fill it in and keep Run going. The leader proposes the erasures. Every node then deletes the photos,
// log entries and snapshots that still hold erased records, and the audit events that are too old. Watermark
// tells how far a node has got; members learn it from each other's progress, so it has no peer routes.
//
// Rotation replaces a
// running node's keys and the cluster's certificate authority.
//
// Fill it in, call Register, and keep RunNodeKey, RunClusterKey and RunCertificate going. RotateNodeKey,
// RotateClusterKey, RotateTLSKey and RotateAuthority only begin a rotation. The loops finish it, also after a
// restart, and Keys and Authority report the progress. A new key is always stored before it is used.
//
// Calendar confirms the node's date, and announces the certificates and keys that end.
//
// Tasks is the one list of what the country needs a person for, and Alarm sends it by mail and webhooks. Keep the Run of both going.
//
// ReadReview finds what people may have decided otherwise than a restored or
// recovered cluster has it. It reads the gaps of records, the unconfirmed clearances and the decisions that edge posts have returned, and
// says for each what to do.
package upkeep
