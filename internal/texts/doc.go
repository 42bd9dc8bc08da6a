// Package texts is the catalogue of all texts that Go code gives in French, English and Portuguese.
//
// Get returns a text by its key, and Find the text of a code:
//
//	texts.Get("stop.already_arrested", day)
//	texts.Find("order", next.Order)
//
// The catalogue is the tables in this folder, one for each subject. A table has tabs between its columns, and its first line names
// them. The first column is the key. The command line's table has no keys of its own, so its texts are found by their English.
//
// The console's build reads the tables in the folder console too. Their texts take no values, and begin as the console shows them.
package texts
