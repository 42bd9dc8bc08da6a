// Package object reads and compares boats, vehicles and phones. Use Read for a cell of a list, Check for a value that was typed,
// and Same to compare two objects. An index files an object under its Keys. The word lists are model-written.
//
// Keys depend on libphonenumber's data, which change. They are never stored or shared, and the state machine must not use them.
package object
