//go:build !linux

package main

// checkOwner knows Linux alone.
func checkOwner(string) error { return nil }
