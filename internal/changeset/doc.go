// Package changeset describes what some commands would change, as the state machine has worked it out in a draft. The cluster makes a
// Set, and the API counts its cost.
package changeset
