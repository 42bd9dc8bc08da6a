// Package list serves the list itself. Reader lists and exports entries, Editor changes them one at a time, Importer changes them
// in batches, and Documents keeps the reported documents.
package list
