// Package gctune decides how often the program collects garbage. The operator's GOGC takes precedence.
//
// Importing it puts off the first collection, so that a short command never collects. A node calls TuneForNode besides.
//
// The package must import only the lowest parts of the standard library. Go initialises a package as soon as its imports are ready, and
// this one has to come before the libraries that allocate megabytes at the start of every command.
package gctune
