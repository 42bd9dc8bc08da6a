package rows

import "errors"

// The errors of the decoders that fill a Canvas wrap one of these, or are an UnsupportedError. None holds anything of the file.
var (
	ErrCorrupt = errors.New("damaged picture")
	ErrAbsent  = errors.New("this build has no decoder for the format")
)

// UnsupportedError says why a sound file is not read and what to send instead, in one sentence for the sender.
type UnsupportedError string

// Error implements error.
func (e UnsupportedError) Error() string { return string(e) }
