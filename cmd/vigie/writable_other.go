//go:build !linux

package main

// CheckWritable checks nothing outside Linux.
func CheckWritable(string) error { return nil }
