// Package sheet reads tables and texts as spreadsheets, Windows and editors save them. Load takes any such file and
// tells its format by content: xlsx, xls, ods, Excel's XML of 2003, the tables of docx and HTML, or text in a usual encoding,
// separated by commas, semicolons, tabs or bars.
// Open reads a text whose headers are known. What can't be read for certain is refused with its line and what to do.
//
// No error holds a cell, since cells are personal data, and nothing is written to disk. The types are for one goroutine.
package sheet
