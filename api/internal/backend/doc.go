// Package backend declares what the API needs from the rest of a node: interfaces, and the values that they return.
// cmd/internal/server implements them. All implementations are safe for concurrent use.
package backend
