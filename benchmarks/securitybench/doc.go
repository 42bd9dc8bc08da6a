// Package securitybench attacks real nodes and their files as a thief, a stranger on the
// network and an account holder would, and measures what
// it costs to record every search.
//
// What is planted is made up and drawn anew for each run.
package securitybench
