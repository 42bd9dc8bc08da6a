// Package cases shows what has become of listed persons: the case of one, the stops and tasks of an owner, and the clearances.
//
// Source gathers the facts, package casefile works the cases out, and the handlers cut them to the reader.
package cases
