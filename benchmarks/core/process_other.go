//go:build !linux

package core

import "errors"

// pin and resident are not possible here.
func pin(int, int) error { return errors.ErrUnsupported }

func resident(int) (float64, error) { return 0, errors.ErrUnsupported }

func family(int) ([]int, error) { return nil, errors.ErrUnsupported }
