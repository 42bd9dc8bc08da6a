// Package watchlist is the domain of Vigie: entries of wanted persons, probes
// of travellers, and the ranked, explained leads that a person decides on.
//
// It imports the standard library only, does no I/O and reads no clock: every
// time that matters is passed in as Unix milliseconds, so that the same input
// gives the same answer on every node. Values are plain data; nothing here is
// safe for concurrent mutation, and no function keeps a reference to its
// arguments after it returns.
//
// Vocabulary follows ISO/IEC 2382-37 and ISO/IEC 19795-1.
//
// The code in area.go divides nationalities by their distance from Senegal. Names are counted within an area, so that a list of distant
// persons does not make local names seem rare.
//
// The code in loss.go says what a damaged file may have cost a node, in words for the people who must make up for it.
//
// Whoever meets damage makes a Loss and reports it to the node, which opens an incident and shows the loss in its status.
//
// The code in period.go reads the durations of settings, and warns of a retention period that was probably mistyped.
//
// The code in slices.go maps, filters and searches lists for this package and those above it.
package watchlist
