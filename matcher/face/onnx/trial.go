//go:build cgo && !nodlib

package onnx

import (
	"errors"
	"fmt"
	"math"
	"slices"

	ort "github.com/yalue/onnxruntime_go"

	"vigie/models"
	"vigie/watchlist"
)

// RunOnce runs a model on a made-up picture, and returns the shapes of its outputs in the file's order.
// The library must be the build that models.Libraries has for this platform.
func RunOnce(library string, model []byte, in models.RecipeInput) ([][]int, error) {
	inputs, outputs := models.ListTensors(model)
	if len(inputs) != 1 || len(outputs) == 0 {
		return nil, errors.New("this is not a whole ONNX file that takes one picture")
	}
	if err := errors.Join(models.CheckWeights(model), load(Options{Library: library})); err != nil {
		return nil, err
	}
	names := watchlist.Map(outputs, func(t models.Tensor) string { return t.Name })
	session, err := openSession(model, inputs[0].Name, names...)
	if err != nil {
		return nil, explainRefusal(err)
	}
	defer session.Destroy()
	picture, err := ort.NewEmptyTensor[float32](makeInputShape(in))
	if err != nil {
		return nil, err
	}
	defer picture.Destroy()
	for i := range picture.GetData() {
		picture.GetData()[i] = (float32(i%256) - float32(in.Subtract)) / float32(in.Divide)
	}
	results := make([]ort.Value, len(outputs))
	if err := withoutDenormals(func() error { return session.Run([]ort.Value{picture}, results) }); err != nil {
		return nil, explainRefusal(err)
	}
	shapes := make([][]int, len(results))
	for i, result := range results {
		for _, n := range result.GetShape() {
			shapes[i] = append(shapes[i], int(n))
		}
		if t, ok := result.(*ort.Tensor[float32]); ok && slices.ContainsFunc(t.GetData(), isNotFinite) {
			err = errors.New("the model gives values that are not finite: export it again, in float32")
		}
		_ = result.Destroy()
	}
	return shapes, err
}

func isNotFinite(v float32) bool { return math.IsNaN(float64(v)) || math.IsInf(float64(v), 0) }

func explainRefusal(err error) error {
	return fmt.Errorf("the ONNX Runtime cannot run it: export it again with opset 17 and IR version 8. The runtime says: %w", err)
}
