// Package listing keeps the status, category and dates of every entry in memory, so that a filtered page of the list is
// found without opening every sealed record.
//
// The code in query.go, row.go and sortkeys.go holds the few fields by which entries are filtered, counted and sorted, so that a page of a
// long list reads only its own entries.
package listing
