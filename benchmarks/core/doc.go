// Package core measures the time to an answer on real processes on this machine: name queries on three nodes, and photos on
// one, beside go-face and with their stages.
package core
