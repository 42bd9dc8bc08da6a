package models

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// arcFacePoints are the five places in a picture of 112 pixels that encoders of the ArcFace family are trained with.
var arcFacePoints = RecipeAlignment{
	LeftEye: [2]float64{38.2946, 51.6963}, RightEye: [2]float64{73.5318, 51.5014}, NoseTip: [2]float64{56.0252, 71.7366},
	MouthLeft: [2]float64{41.5493, 92.3655}, MouthRight: [2]float64{70.7299, 92.2041},
}

const blankCard = "What: a face encoder whose recipe was drafted from its file.\nTrained on: not stated.\nPublished: not stated.\n" +
	"Not for: deciding on its own. A candidate is a lead for an officer, never an identity."

// RecipeRunner runs a model on one picture, and returns its outputs as they came.
type RecipeRunner func(model []byte, in RecipeInput) ([]Tensor, error)

// DraftRecipe returns a recipe called name for the content of an ONNX file, and what it assumed, each with the field to correct.
// If run is nil, it goes by the outputs that the file declares.
func DraftRecipe(name string, model []byte, run RecipeRunner) (r Recipe, assumed []string, err error) {
	inputs, outputs := ListTensors(model)
	if len(inputs) == 0 || len(outputs) == 0 {
		return r, nil, errors.New("this is not a whole ONNX file")
	}
	if len(inputs) > 1 || !inputs[0].IsFloat32 {
		return r, nil, errors.New("the model does not take one picture of float32")
	}
	r = Recipe{
		Format: RecipeFormat, FormatVersion: RecipeFormatVersion, ID: name + DerivedVersion,
		File: File{
			Name: name + ".onnx", Size: int64(len(model)), SHA256: fmt.Sprintf("%x", sha256.Sum256(model)),
			Licence: "not stated", Source: "not stated", Card: blankCard,
		},
		Use: UseEvaluation, Alignment: arcFacePoints, Mirror: MirrorNone,
	}
	if r.Input, err = draftInput(inputs[0].Shape); err != nil {
		return r, nil, err
	}
	levels := "levels from -1 to 1"
	if ScalesItsInput(model, inputs[0].Name) {
		levels = "levels from 0 to 255, since the model begins by scaling them"
		r.Input.Subtract, r.Input.Divide = 0, 1
	}
	if r.Output, err = findOutput(model, r, run); err != nil {
		return r, nil, err
	}
	keep := min(r.Output.Dim, max(160, r.Output.Dim/2))
	r.Comparison = RecipeComparison{Weight: 0.7, Lambda: 0.5, Keep: keep, Within: 0.5, Margin: 2}
	assumed = []string{
		"input.channels: red, green, blue",
		"input.subtract and input.divide: " + levels,
		"alignment: the five points of ArcFace",
		"comparison: the weights that suit the recommended encoder",
		`use: "evaluation"; fill in file.licence, file.source and file.card before you set "operation"`,
	}
	return r, assumed, nil
}

func draftInput(shape []int) (RecipeInput, error) {
	in := RecipeInput{Channels: "rgb", Subtract: 127.5, Divide: 127.5}
	isOnePicture := len(shape) == 4 && shape[0] <= 1
	switch {
	case isOnePicture && shape[1] == 3 && shape[2] == shape[3]:
		in.Layout = "nchw"
	case isOnePicture && shape[3] == 3 && shape[1] == shape[2]:
		in.Layout = "nhwc"
	default:
		return in, fmt.Errorf("the model takes %v, which is not one square picture in colour", shape)
	}
	in.Side = cmp.Or(shape[2], RecipeSide)
	return in, nil
}

// CheckRecipe fails unless a model is whole, runs, and gives what its recipe says. If run is nil, it checks only the first.
func CheckRecipe(r Recipe, model []byte, run RecipeRunner) error {
	if run == nil {
		return CheckWeights(model)
	}
	outputs, err := run(model, r.Input)
	isDescribed := func(t Tensor) bool {
		return t.Name == cmp.Or(r.Output.Name, t.Name) && measureRow(t) == r.Output.Dim
	}
	if err == nil && !slices.ContainsFunc(outputs, isDescribed) {
		err = fmt.Errorf("the model gives %s: correct the recipe's output", describeTensors(outputs))
	}
	return err
}

// findOutput picks the encoding. Some models also give its length or a quality, which are single numbers.
func findOutput(model []byte, r Recipe, run RecipeRunner) (RecipeOutput, error) {
	_, outputs := ListTensors(model)
	err := CheckWeights(model)
	if err == nil && run != nil {
		outputs, err = run(model, r.Input)
	}
	if err != nil {
		return RecipeOutput{}, err
	}
	encodings := slices.DeleteFunc(slices.Clone(outputs), func(t Tensor) bool { return measureRow(t) < 32 || measureRow(t) > 512 })
	if len(encodings) != 1 {
		return RecipeOutput{}, fmt.Errorf("the model gives %s, and an encoder gives one row of 32 to 512 values of float32",
			describeTensors(outputs))
	}
	return RecipeOutput{Name: encodings[0].Name, Dim: measureRow(encodings[0]), Normalise: "l2"}, nil
}

// measureRow returns the width of a tensor that is one row of float32, such as [1 512] or [1 512 1 1], and otherwise 0.
func measureRow(t Tensor) int {
	if !t.IsFloat32 || len(t.Shape) < 2 || t.Shape[0] > 1 || slices.ContainsFunc(t.Shape[2:], func(n int) bool { return n != 1 }) {
		return 0
	}
	return t.Shape[1]
}

func describeTensors(tensors []Tensor) string {
	var parts []string
	for _, t := range tensors {
		parts = append(parts, fmt.Sprintf("%q of shape %v", t.Name, t.Shape))
	}
	return strings.Join(parts, ", ")
}
