//go:build cgo && !nodlib && !amd64

package onnx

// withoutDenormals runs f. Other processors are not slowed by denormal numbers.
func withoutDenormals(f func() error) error { return f() }
