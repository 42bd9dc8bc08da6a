// Package repair finds damage in a node's data, and replaces what is damaged or missing.
//
// Call OpenQuarantine before the replica opens, and pass the errors of the start through it. Give raft's transport an Offerer. Once
// raft runs, keep Transfers.Run and Scrubber.Run going, and answer nobody before Scrubber.AwaitRegistry has returned. "State transfer"
// and "Repair" in cluster/DESIGN.md say why this is safe.
package repair
