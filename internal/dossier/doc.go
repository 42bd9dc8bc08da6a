// Package dossier writes what authorities ask for: the file on a hit for a court, signed
// and checked offline, and the file on the whole installation for the data protection
// authority. Both are read in a browser, in French, and by machines.
//
// The file on a hit is a ZIP archive. manifest.json names every other file by its SHA-256
// and is signed by the node that made it; each audit event has the proof that it was in
// its node's log, against checkpoints that the other nodes sign to remember.
package dossier
