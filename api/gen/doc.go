// Package gen holds the routes of the REST interface, generated from ../openapi.yaml; run `make generate` after changing that.
// The contract's types are generated once, into package client. The overlay leaves out what package api handles in one place.
// requests.json is the part of the contract that a node reads when it starts.
package gen
