// Package entryrow holds the few fields by which entries are filtered, counted and sorted, so that a page of a long list reads
// only its own entries.
package entryrow
