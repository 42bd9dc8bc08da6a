package hint

import (
	"errors"
	"fmt"
)

// hintError is an error with advice on what to do next.
type hintError struct {
	err  error
	hint string
}

func (e *hintError) Error() string { return e.err.Error() }

func (e *hintError) Unwrap() error { return e.err }

// Wrap returns err with a formatted hint. The error's text and chain stay as they are.
func Wrap(err error, format string, args ...any) error {
	return &hintError{err, fmt.Sprintf(format, args...)}
}

// Of returns the outermost hint in the chain of err, or "" if there is none.
func Of(err error) string {
	if h, ok := errors.AsType[*hintError](err); ok {
		return h.hint
	}
	return ""
}
