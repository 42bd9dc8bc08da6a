//go:build !linux

package node

// checkOwner knows Linux alone.
func checkOwner(string) error { return nil }
