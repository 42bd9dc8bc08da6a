// Package cell reads single values as people type or save them: dates, births, sex, names, countries, document
// numbers and the terms of the watchlist, in French, English and Portuguese. Imports, manifests, command flags and the
// console's forms all use it, so that one text never has two readings.
//
// Check Empty first, then call the reader for the kind of value. A reader returns an *Error where it would have to guess.
// No error repeats the text, which is personal data.
//
// The word lists are model-written from common usage. The package is pure and safe for concurrent use.
//
// The code in columnaffix.go, columnguess.go and columnmention.go tells by a column's values whether it holds document numbers or dates of
// birth. Call GuessColumn for a column whose header was not understood: a list then asks about the column, and a manifest searches it.
// FindMentions finds such values in free text, so that every reader can report those that it has not used.
//
// The code in items.go cuts a cell into the values that it lists. Call SplitItems before reading each value.
//
// The code in weblink.go finds web addresses in the cells of a list. Vigie never fetches one, and reads no number or status from it.
package cell
