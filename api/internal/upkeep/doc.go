// Package upkeep serves the state of a node and its cluster, changes of membership, and the rotation of keys.
package upkeep
