//go:build !linux

package server

// CheckWritable checks nothing outside Linux.
func CheckWritable(string) error { return nil }
