//go:build cgo && !nodlib

package onnx

import (
	"errors"
	"fmt"

	ort "github.com/yalue/onnxruntime_go"

	"vigie/models"
)

// Detector runs YuNet. Detect may be called concurrently, and computes on its caller's thread.
type Detector struct{ session *ort.DynamicAdvancedSession }

// OpenDetector verifies and loads the model at a path. Open must have loaded the library.
func OpenDetector(path string) (*Detector, error) {
	model, err := readModel(path, models.Detector())
	if err != nil {
		return nil, fmt.Errorf("face detector: %w", err)
	}
	var outputs []string
	for _, stride := range strides {
		for _, name := range []string{"cls", "obj", "bbox", "kps"} {
			outputs = append(outputs, fmt.Sprintf("%s_%d", name, stride))
		}
	}
	options, err := newSessionOptions()
	if err != nil {
		return nil, fmt.Errorf("face detector: %w", err)
	}
	d := new(Detector)
	// The runtime would keep a plan of its memory for every shape of picture.
	if err = options.SetMemPattern(false); err == nil {
		err = withoutDenormals(func() (err error) {
			d.session, err = ort.NewDynamicAdvancedSessionWithONNXData(model, []string{"input"}, outputs, options)
			return err
		})
	}
	if err := errors.Join(err, options.Destroy()); err != nil {
		return nil, fmt.Errorf("face detector: %s: %w", path, err)
	}
	return d, nil
}

// Detect returns the faces of a picture that reach a score, the surest first.
func (d *Detector) Detect(p Picture, least float64) ([]Face, error) {
	levels, width, height := padPlanes(p)
	input, err := ort.NewTensor(ort.NewShape(1, 3, int64(height), int64(width)), levels)
	if err != nil {
		return nil, fmt.Errorf("face detector: %w", err)
	}
	outputs := make([]ort.Value, 4*len(strides))
	defer func() {
		for _, v := range append(outputs, input) {
			if v != nil {
				_ = v.Destroy()
			}
		}
	}()
	if err := withoutDenormals(func() error { return d.session.Run([]ort.Value{input}, outputs) }); err != nil {
		return nil, fmt.Errorf("face detector: %w", err)
	}
	var cells []Face
	for i, stride := range strides {
		read := func(n int) []float32 { return outputs[4*i+n].(*ort.Tensor[float32]).GetData() }
		g := grid{stride: stride, columns: width / stride, class: read(0), object: read(1), boxes: read(2), points: read(3)}
		cells = append(cells, g.readFaces(min(least, votingScore))...)
	}
	return mergeCells(cells, least), nil
}

// Close frees the detector, which nobody may be using.
func (d *Detector) Close() { _ = d.session.Destroy() }
