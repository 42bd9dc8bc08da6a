// Package server runs a node. Call Run with a loaded configuration; Run returns when its context ends:
//
//	err := server.Run(ctx, conf, version, conf.Log.Logger(os.Stderr))
//
// The packages cluster, index, matcher and api do not import each other. This package wires them together in
// server.go, and its adapters translate between their types.
package server
