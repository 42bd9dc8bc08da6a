package backup

import (
	"errors"

	"vigie/cluster/store/blob"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// A running node hands out its archive on an abstract Unix socket, to whoever can read the secret in its data folder.
// The client sends the secret, and gob messages follow: a request, replies up to one with Done, and then, once the client
// has proved the backup, a Verified that the node answers with a last reply.

func endpointFile(dir string) string {
	return datadir.Layout(dir).IdentityFile("backup-socket.json")
}

type request struct {
	// Incomplete allows the archive to lack blobs.
	Incomplete bool
}

// reply is one of: a piece of the archive, a blob that it lacks, or the end.
type reply struct {
	Data []byte

	LackedBy string
	Lacked   watchlist.BlobID

	Done bool
	// Failure is the text of the node's error, and Cause that of the error in listCauses that it wraps.
	Failure, Cause string
}

// listCauses returns the errors that a client can tell apart.
func listCauses() []error { return []error{watchlist.ErrNotFound, blob.ErrCorrupt, ErrEarlierKey} }

// newLastReply returns the reply that ends an exchange with err, which may be nil.
func newLastReply(err error) reply {
	r := reply{Done: true}
	if err != nil {
		r.Failure = err.Error()
	}
	for _, cause := range listCauses() {
		if errors.Is(err, cause) {
			r.Cause = cause.Error()
		}
	}
	return r
}

// nodeError is an error that happened in the node.
type nodeError struct{ text, cause string }

// Error implements error.
func (e nodeError) Error() string { return e.text }

// Is reports whether the node's error wrapped target.
func (e nodeError) Is(target error) bool { return e.cause == target.Error() }
