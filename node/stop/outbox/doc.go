// Package outbox delivers the findings in a node's audit log to the cluster. Create an Outbox with New, give it to the
// API as its auditor, and keep Run running in a goroutine.
//
// A finding is a discreet alert, or a verdict or measure that the node took without the cluster. The audit log is the only
// queue: a finding is durable before the officer gets an answer, and a restart loses nothing.
//
// An officer who watches the raft index must not learn that a search found somebody. So after every search, with or
// without findings, the outbox proposes one command, at a steady pace, that records how far the log was processed. An
// edge post sends its findings to the home cluster instead, which may take weeks, and its own index advances at the
// same pace meanwhile.
package outbox
