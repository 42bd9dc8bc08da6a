//go:build !nextrelease

package command

// Level is the newest feature level of this binary: it is compared with
// Envelope.MinLevel. Raise it with a release that brings new kinds of command, and
// give those the new number in the table of kinds. levels.go lists the levels.
const Level uint16 = 15
