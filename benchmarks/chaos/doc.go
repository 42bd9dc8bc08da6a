// Package chaos breaks real nodes while clients write and search, and checks that
// nothing acknowledged is lost.
//
// Run starts `vigie serve` processes, each with a small ext4 and in a network namespace
// of its own, and breaks one thing per round: kill -9 of a node or of the leader, a
// power cut of one node or of all (the file system is shut down without a flush, so
// that what was not synced is lost), a full disk on one node or on all, a flipped bit
// in the raft log of a stopped node, failing syncs (by strace), a process that is
// halted for a while, the leader's more often than not; a node, or the leader, cut off
// from the others, a link that fails between two of them alone, a link of 512 kbit/s.
//
// Writers go from node to node under one idempotency key until a write is
// acknowledged; a searcher per node asks all the time. After each round the nodes must
// reach one index with one state hash; at the end every node must hold every
// acknowledged entry, each once. After a power cut `vigie fsck` must find the folder
// sound before the node starts again.
//
// Each cluster has an edge post, which is killed, loses power, disk space, syncs and its link too. Officers work on cases there and at
// the voters all the time; case*.go plays and checks these.
//
// Searches of a node are not counted while its process is down, nor while its
// syncs are made to fail: it can't record them then, and refuses.
//
// The post also gets flipped bits in its registry, raft log, records and audit log. A voter's registry is not damaged.
// DestroyVoter takes a voter away for good. Hunt shows that the checks can fail.
//
// It needs the right to mount (root), mkfs.ext4 and loop devices for power cuts,
// strace for failing syncs, ip, tc and nsenter for broken links, and says what it leaves
// out. It signals only processes
// that it started.
//
// The code in case*.go plays the staff of a country whose machines are failing, and then checks what became of their cases.
//
// Call OpenCountry on a healthy cluster with one edge post, Start before the first fault, and Finish after the last.
//
// Each story is played again and again, at the voters and at the post. Its people repeat a request under one idempotency key until it is
// acknowledged, and move to the next voter if theirs fails. They wait for an order before they act on it. So each story knows the orders in
// which it must end, from docs/reference/lifecycle.md and without the product's code.
//
// The checks demand only what was acknowledged. A request without an answer may or may not have taken effect.
package chaos
