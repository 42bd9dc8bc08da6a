// Package hint attaches advice for the operator to an error. Wrap the error where the remedy is known, and read the
// advice with Of where the error is printed:
//
//	return hint.Wrap(err, "Stop the node first: systemctl stop vigie.")
//
// The hint is no part of the error's text, so logs and API responses do not carry it.
package hint
