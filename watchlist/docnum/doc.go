// Package docnum holds the rules by which document numbers are compared, for the
// document index and the comparator alike. Read finds the number in what somebody
// wrote, and Compare says how alike two such numbers are.
//
// Normalise, Identifies and NewRange also decide what the replicated state accepts and
// stores, so their results never change. Read and Compare serve searches only.
//
// The package is pure. All functions are safe for concurrent use.
package docnum
