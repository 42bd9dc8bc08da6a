// Package wait lets time pass, unless a context ends first, and wakes goroutines that wait.
package wait
