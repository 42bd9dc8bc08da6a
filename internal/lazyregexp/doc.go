// Package lazyregexp compiles a regular expression when it is first used. Write New in place of regexp.MustCompile in a package's
// variables, so that a command does not pay at its start for readers that it never calls.
package lazyregexp
