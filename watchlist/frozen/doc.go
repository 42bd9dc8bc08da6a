// Package frozen classifies characters as Unicode 15.0.0 does, whatever Go release builds the program. Use it instead of
// unicode and strings wherever the state machine can get to.
//
// Go's own tables grow with its releases. A node that took a name for letters where another did not would store an entry
// that the other refuses, and the two would diverge in the middle of a rolling upgrade. Newer characters, such as the
// Garay script, need new tables beside these, gated by a feature level.
package frozen
