// Package field is the table of an entry's fields in list files. Range over Case to recognise headers or to read cells as
// people write them, and over Exported to write an export's cells or to read them back exactly.
package field
