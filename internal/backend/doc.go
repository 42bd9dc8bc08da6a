// Package backend declares what the API needs from the rest of a node: interfaces, and the values that they return.
// cmd/internal/server implements them. All implementations are safe for concurrent use.
//
// Handlers use the interfaces of complete.go, in which nothing is optional. Package api has aliases of the names that were released;
// a new name needs none.
package backend
