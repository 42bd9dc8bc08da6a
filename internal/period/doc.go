// Package period reads the durations of settings, and warns of a retention period that was probably mistyped.
package period
