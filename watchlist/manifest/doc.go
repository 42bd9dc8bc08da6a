// Package manifest reads a carrier's list of passengers or crew. Give Read the bytes of the file; the content tells
// whether it is a UN/EDIFACT PAXLST message or a table.
//
// Every person of the file is returned. A value that can't be read is left out and named in a Warning, so that the
// person can still be searched by the other values; Person.PartlyRead tells when that search can't clear the person.
// A machine-readable zone in the place of a name is read as one. Wrong counts in a message are warnings too. Only a file that yields
// nobody, or that exceeds MaxBytes or MaxPersons, is refused.
//
// Warnings and errors never repeat a traveller's data. Time and memory are linear in the size of the file.
package manifest
