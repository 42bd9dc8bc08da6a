// Package exportfile writes the list as JSON lines, CSV, a workbook or FollowTheMoney entities, and reads these files back.
//
// Write streams: it holds one entry at a time and writes nothing to disk. ReadJSON and ReadTable take every text as it
// stands, unlike the reader of an office's own lists, which interprets what people write. So an entry comes back as it left.
//
// A table has one of two layouts. The programs' packs each field into one cell. The clerk's, in the files clerk*.go, has one value a
// cell and the words of one language.
//
// No error holds a value, since values are personal data.
//
// The code in reviewread.go and reviewwrite.go writes and reads the sheet in which a service decides which of its entries to keep.
package exportfile
