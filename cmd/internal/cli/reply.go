package cli

import (
	"io"
	"net/http"
)

// Reply is a node's answer to a command's last request, or the error that came in its place. Its methods print the answer or
// return that error.
type Reply[T any] struct {
	Value *T
	Err   error
}

// Receive is Answer for a request whose answer is only printed.
func Receive[T any](res *http.Response, err error) Reply[T] {
	value, err := Answer[T](res, err)
	return Reply[T]{value, err}
}

// Emit prints the answer as Env.Emit does.
func (r Reply[T]) Emit(env *Env, table func(io.Writer, *T)) error {
	if r.Err != nil {
		return r.Err
	}
	return env.Emit(r.Value, func(w io.Writer) { table(w, r.Value) })
}

// Print is Emit for a command that is translated.
func (r Reply[T]) Print(env *Env, table func(*Printer, *T)) error {
	return r.Emit(env, func(w io.Writer, value *T) { table(env.newPrinter(w), value) })
}

// Confirm returns err, or without one prints the command's result as Say does.
func (env *Env) Confirm(err error, format string, args ...any) error {
	if err != nil {
		return err
	}
	return env.Say(format, args...)
}
