// Package server runs a node as a process: it starts the node, serves its API and metrics, and tells systemd how it does. Call Run.
package server
