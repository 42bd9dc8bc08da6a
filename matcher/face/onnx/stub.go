//go:build nodlib || !cgo

package onnx

import "vigie/models"

// Encoder is absent from this build; there is never one.
type Encoder struct{}

// Available tells whether this build can run ONNX models.
func Available() bool { return false }

// Open fails with ErrAbsent.
func Open(Options, int) ([]*Encoder, error) { return nil, ErrAbsent }

// RunOnce fails with ErrAbsent.
func RunOnce(string, []byte, models.RecipeInput) ([][]int, error) { return nil, ErrAbsent }

// Embed fails with ErrAbsent.
func (*Encoder) Embed(*Chip) ([]float32, error) { return nil, ErrAbsent }

// Close does nothing.
func (*Encoder) Close() {}

// Detector is absent from this build; there is never one.
type Detector struct{}

// OpenDetector fails with ErrAbsent.
func OpenDetector(string) (*Detector, error) { return nil, ErrAbsent }

// Detect fails with ErrAbsent.
func (*Detector) Detect(Picture, float64) ([]Face, error) { return nil, ErrAbsent }

// Close does nothing.
func (*Detector) Close() {}
