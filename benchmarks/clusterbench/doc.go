// Package clusterbench measures what a cluster of real processes promises: durable
// writes beside bare raft, how long nobody can write after a leader's
// death, restart or hand-over, new nodes, and what idle nodes send.
//
// All processes, the clients and the disk share one machine: a figure here is what
// one machine does for three nodes. Entries are made up and marked as specimen.
//
// The code in bareraft*.go is what the cluster's writes are held against: three processes that run hashicorp/raft over raft-wal and nothing
// else.
//
// The settings of raft and of the log are those of the link profile "lan". Each entry is synced on a majority's disks before it counts, as
// the product's are. What is missing is all that the product adds: TLS, HTTP, JSON, validation, permissions, audit, sealing, checksums,
// registry and indexes. The clients are goroutines of the leader's process, so that not even a request is decoded.
//
// ServeBareRaft is one node, driven through net/rpc; StartBareRaft runs three of them.
package clusterbench
