//go:build !linux

package upkeep

import "errors"

// checkOwner checks nothing outside Linux.
func checkOwner(string) error { return nil }

func yieldToNode() {}

var errPlatform = errors.New("not known on this system")

func freeSpace(string) (uint64, error) { return 0, errPlatform }

func clockSynced() (bool, error) { return false, errPlatform }
