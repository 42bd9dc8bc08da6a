// Package wait lets time pass, unless a context ends first.
package wait
