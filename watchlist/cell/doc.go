// Package cell reads single values as people type or save them: dates, births, sex, names, countries, document
// numbers and the terms of the watchlist, in French, English and Portuguese. Imports, manifests, command flags and the
// console's forms all use it, so that one text never has two readings.
//
// Check Empty first, then call the reader for the kind of value. A reader returns an *Error where it would have to guess.
// No error repeats the text, which is personal data.
//
// The word lists are model-written from common usage. The package is pure and safe for concurrent use.
package cell
