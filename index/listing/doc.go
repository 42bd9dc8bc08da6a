// Package listing keeps the status, category and dates of every entry in memory, so that a filtered page of the list is
// found without opening every sealed record.
package listing
