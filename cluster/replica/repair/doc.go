// Package repair finds damage in a node's data, and replaces what is damaged or missing.
//
// Call OpenQuarantine before the replica opens, and pass the errors of the start through it. Give raft's transport an Offerer. Once
// raft runs, keep Transfers.Run and Scrubber.Run going, and answer nobody before Scrubber.AwaitRegistry has returned. "State transfer"
// and "Repair" in cluster/DESIGN.md say why this is safe.
//
// The code in transfer*.go brings the whole replicated state of a cluster to a node that has none, or too old a one, over links that are
// slow and break.
//
// A source cuts its state into chunks of at most 96 KiB, in an order that all nodes share, so that nodes with the same state have the same
// chunks, and states that differ a little share most of them. Its manifest says where the state stands and names each chunk by its SHA-256.
// The fetcher asks for the chunks that it lacks, two at a time, checks each by its name and keeps it on disk: a cut link costs what was
// under way, and nothing else is sent again, not after a restart, nor from another source (on fast links it is then). What the node's own
// state has in common with the other is not sent at all. At the end all chunks must add up to the state hash of the manifest.
//
// What has come is put together meanwhile: a snapshot for raft, and for a node without a state the file of its registry.
//
// The package knows no network: cluster gives it one, and hands the result to raft as a snapshot.
package repair
