//go:build !linux

package regionalbench

import "errors"

func enter(string) error { return errors.ErrUnsupported }
