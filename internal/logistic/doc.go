// Package logistic holds the logistic regression that the face engine applies and benchmarks/cmd/photocues fits.
package logistic
