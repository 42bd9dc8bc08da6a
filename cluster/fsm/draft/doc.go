// Package draft tries changes out: it leads the commands of one caller to a draft of the state machine, and describes what they would
// change.
package draft
