// Package stop serves what follows a lead: verdicts, the second line's queue, attachments, clearances, and the webhooks that
// notify other systems.
//
// The code in case.go, clearancelist.go, removal.go, casesource.go and stoplist.go shows what has become of listed persons: the case of
// one, the stops and tasks of an owner, and the clearances.
//
// CaseSource gathers the facts, package casefile works the cases out, and the handlers cut them to the reader.
package stop
