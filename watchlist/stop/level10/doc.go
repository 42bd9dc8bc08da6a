// Package level10 holds the rules by which the state machine applies verdicts and measures at feature level 10, when it replays an
// older log. They must give the results that release 1.1.0 gave, faults included, so they never change.
//
// The present rules are in the package lifecycle. TestReplicasAgree in the package fsm pins these, with the parts that both share.
package level10
