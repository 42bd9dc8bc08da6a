// Package plaintext keeps people's texts from driving whatever shows them. Refuse new input with Find, and pass what is
// stored, or comes from a partner, through Neutralise or EscapeJSON on its way out.
//
// The characters concerned are the control characters, but for tabs and line breaks, and the bidirectional embeddings,
// overrides and isolates of UAX #9. Direction marks and the zero-width joiner and non-joiner, which Arabic script and
// N'Ko need, are ordinary text.
//
// The code in sensitive.go and sensitivewords.go finds words in free text that speak of somebody's ethnicity, religion, politics or
// health, in French, English and Portuguese. An entry has no field for those, and what an owner writes in words should do without them too
// (L17).
//
// It is a list, not an understanding: it says where to look again. What it leaves out on
// purpose is as much part of it: languages that somebody speaks, which an officer needs to
// know, places such as a mosque, and words that mean something else most of the time.
package plaintext
