// Package boltfile checks the pages of a bbolt file. Call Walk before bbolt opens a file that may be damaged: bbolt has no checksums,
// and a wrong number in a page ends the process or hides records.
package boltfile
