// Package lifecycle holds the rules of an alert's life, from the referral to the handover or release.
//
// To learn what a post must do, look the entry up with FindAlert, bring a copy of the record up to date with Refresh, and call
// Instruct. To change a record, call TakeVerdict or TakeMeasure. docs/guide/lifecycle.md shows the states.
//
// The package is pure: it reads no clock and no store, and times are Unix milliseconds. The state machine applies these rules on
// every node, so a change to what they store needs a new feature level.
package lifecycle
