// Package items cuts a cell into the values that it lists. Call Split before reading each value.
//
// The package is pure and safe for concurrent use.
package items
