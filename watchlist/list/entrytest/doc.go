// Package entrytest finds the fields of an entry that a conversion forgets.
//
// Send the result of MakeFull through the conversion, and give what arrives to CheckCarried. For a view that can't be turned
// back into an entry, such as an answer or a page, use CheckShown.
package entrytest
