//go:build !linux

package server

// CheckWritable returns an error with a hint if this process can't write into dir. A missing folder is no error here.
func CheckWritable(string) error { return nil }
