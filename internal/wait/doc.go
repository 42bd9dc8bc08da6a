// Package wait lets time pass, unless a context ends first, paces loops, repeats what failed, and wakes goroutines that wait.
package wait
