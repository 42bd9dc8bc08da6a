// Package wait lets time pass, unless a context ends first, repeats what failed, and wakes goroutines that wait.
package wait
