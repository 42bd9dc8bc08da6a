// Package backend declares what the API needs from the rest of a node: interfaces, and the values that they return. Package api
// exports each name as an alias, and cmd/internal/server implements them. All implementations are safe for concurrent use.
package backend
