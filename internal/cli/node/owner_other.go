//go:build !linux

package node

// checkOwner checks nothing outside Linux.
func checkOwner(string) error { return nil }
