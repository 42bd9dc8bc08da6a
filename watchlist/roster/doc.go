// Package roster reads a table of persons or documents without a mapping: an office's list, or a carrier's manifest.
//
// Read finds the headers in French, English or Portuguese, skips titles, footers and row counters, settles the order of
// day and month for each column, and reads the cells with package cell. The List says how each column was read. A cell
// that can't be read is a Problem of its row, and the rest of the row is still read: an import refuses such a row, and a
// manifest screens it with a warning.
//
// Problems never repeat a cell, since cells are personal data. The package does no I/O.
package roster
