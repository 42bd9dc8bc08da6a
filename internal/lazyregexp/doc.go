// Package lazyregexp compiles a regular expression when it is first used. Write New in place of regexp.MustCompile in a package's
// variables, so that a command does not pay at its start for readers that it never calls. It also spares most texts that cannot match the search.
package lazyregexp
