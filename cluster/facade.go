package cluster

import (
	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/rpc"
)

// This file keeps the names of this package whose code lives in an internal package.

// Errors that callers may test for.
var (
	// ErrClock: the leader does not stamp commands, because its clock is far from the
	// other voters' or has jumped. Nothing was committed. It wraps
	// watchlist.ErrNoLeader: leadership goes to a voter with a good clock if there
	// is one, so another try may succeed.
	ErrClock = rpc.ErrClock
	// ErrOlderRelease: the cluster writes commands that this binary can't read.
	ErrOlderRelease = rpc.ErrOlderRelease
	// ErrTokenRefused: the cluster does not know the token, or it was used, or it
	// has ended, or it is for another role.
	ErrTokenRefused = rpc.ErrTokenRefused
	// ErrNoIdentity: the data folder holds no node yet.
	ErrNoIdentity = datadir.ErrNoIdentity
	// ErrNotEmpty: Init and Join only write into a missing or empty data folder.
	ErrNotEmpty = datadir.ErrNotEmpty
	// ErrInUse: another process runs on the data folder.
	ErrInUse = datadir.ErrInUse
)

// Vacant refuses what Init and Join would not take: a data folder with ErrNotEmpty, a key file with os.ErrExist.
func Vacant(dir string, keyFiles ...string) error { return datadir.Vacant(dir, keyFiles...) }
