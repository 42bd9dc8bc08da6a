// Package access decides what a caller who has a permission may see. A handler asks Filter for the caller's Visibility, and passes
// every entry and lead through it. Records does the same for adjudications, Receipts proves what a lead showed, and Budget stops
// accounts that browse the list.
package access
