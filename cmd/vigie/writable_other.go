//go:build !linux

package main

// CheckWritable checks nothing outside Linux.
func checkWritable(string) error { return nil }
