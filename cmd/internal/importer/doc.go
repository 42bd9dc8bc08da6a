// Package importer makes an import safe to interrupt. A Journal beside the input remembers the batch and what is done.
// Together with entry ids and idempotency keys made from batch and line, running the same command again goes on where it
// stopped, and nothing is written twice. Package listfile reads the input.
//
// A Journal is safe for several goroutines.
package importer
