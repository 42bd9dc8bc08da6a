// Package incident finds and follows up what goes wrong: accounts that browse the list, guessed passwords and stolen machines.
//
// Put a Detector in front of
// the audit log with NewDetector, keep Detector.Run and Detector.Follow running, and let the API ask Detector.Spent before it serves an
// account.
//
// The detector counts, per account and day, the entries shown, the searches and the wrong passwords, and it watches
// for canaries, which are decoy entries. It counts audit events only, so it can restore its counts from the log after
// a restart, and add those of the other members from its copies of their logs.
//
// Border checks and the second line's queue are counted apart from browsing. Both raise an alert at the same limits.
// What travellers bring is not held against an account: the size of a crowd, its namesakes, and the current cases.
// Far beyond a limit browsing is stopped, until an administrator lifts the stop.
//
// The code in theftchanges.go, theftposts.go, theft.go and thefttasks.go follows up a stolen node or edge post.
//
// A command.TheftReport opens the incident. Keep TheftResponder.Run going on every node: the leader then takes the steps that are not
// done, so the work outlasts the request, a restart and a change of leader. ListTasks says what people must still do.
package incident
