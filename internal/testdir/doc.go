// Package testdir finds the test data that are not part of the repository. A test calls Find("faces") and skips if that
// folder is missing.
package testdir
