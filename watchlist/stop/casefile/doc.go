// Package casefile works out what has become of a wanted person: each stop of him once, at home or abroad, and what his owner has to do.
//
// Gather the Facts and call Assemble. Every list, task and count that an owner reads is cut from its result, so that all agree. A
// reported document has a case too. The package is pure: it reads no clock and no store, and times are Unix milliseconds.
package casefile
