//go:build !linux

package upkeep

// CheckWritable checks nothing outside Linux.
func CheckWritable(string) error { return nil }
