//go:build !nextrelease

package command

// Reader is the newest reader version of this binary: it is compared with
// Envelope.MinReader. Raise it with a release that brings new kinds of command, and
// give those the new number in the table of kinds. levels.go lists the levels.
const Reader uint16 = 15
