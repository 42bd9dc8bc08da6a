// Package writebehind decides when an index writes its changes to its files.
//
// Count changes with Add, start the background loop with Start, and end it with Stop. The index does the writing itself
// and reports what it wrote with Done.
package writebehind
