// Package lifecycle holds the rules of a stop, from the referral to the handover or release.
//
// Read a record's stop with ReadStop, and bring it up to date with Refresh. Instruct then says what to do about each record, and
// ChooseOrder which of these is the one order for the traveller. To change a stop, call Unite and then Take or TakeMeasure, and store
// the records that have changed. docs/reference/lifecycle.md states the rules, and TestEverySequenceKeepsTheRules holds the code to them.
//
// The package is pure: it reads no clock and no store, and times are Unix milliseconds. The state machine applies these rules on
// every node, so a change to what they store needs a new feature level.
package lifecycle
