// Package access decides what a caller who has a permission may see. A handler asks Filter for the caller's Visibility, and passes
// every entry and lead through it. Records does the same for adjudications, Receipts proves what a lead showed, and Budget stops
// accounts that browse the list.
//
// The code in office*.go knows the names of posts and services. Call Offices.Read, and ask the result for lists, flags and warnings.
// Nothing is stored: a name is known while an account, a key, a node, an edge post or a sharing rule uses it. The package also converts the
// edge posts for the areas that show them.
package access
