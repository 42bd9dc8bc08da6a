//go:build !linux

package cli

import "os"

func restoreOwner(string, os.FileInfo) error { return nil }
