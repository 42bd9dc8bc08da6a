// Package entrytest finds the fields of an entry that a conversion forgets.
//
// Send the result of MakeFull through the conversion, and give what arrives to CheckCarried.
package entrytest
