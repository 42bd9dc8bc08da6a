// Package datadir reads and writes a node's data folder.
//
// Convert the folder's path to a Layout to name its parts. To create a node, call NewIdentity and Build.
// To run one, call Lock and LoadIdentity. Layout.Quarantine moves a damaged part out of the way until
// the node has rebuilt it. Every write is ordered so that a node can start after a crash at any point.
package datadir
