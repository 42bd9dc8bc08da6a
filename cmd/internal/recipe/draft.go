package recipe

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"vigie/models"
)

// arcFacePoints are the five places in a picture of 112 pixels that encoders of the ArcFace family are trained with.
var arcFacePoints = models.RecipeAlignment{
	LeftEye: [2]float64{38.2946, 51.6963}, RightEye: [2]float64{73.5318, 51.5014}, NoseTip: [2]float64{56.0252, 71.7366},
	MouthLeft: [2]float64{41.5493, 92.3655}, MouthRight: [2]float64{70.7299, 92.2041},
}

const blankCard = "What: a face encoder whose recipe was drafted from its file.\nTrained on: not stated.\nPublished: not stated.\n" +
	"Not for: deciding on its own. A candidate is a lead for an officer, never an identity."

// Draft returns a recipe called name for the content of an ONNX file, and what it assumed, each with the field to correct.
func Draft(name string, model []byte) (r models.Recipe, assumed []string, err error) {
	graph := message(model).first(modelGraph)
	inputs, outputs := listTensors(graph, graphInput), listTensors(graph, graphOutput)
	if len(inputs) == 0 || len(outputs) == 0 {
		return r, nil, errors.New("this is not a whole ONNX file")
	}
	if len(inputs) > 1 || !inputs[0].isFloat32 {
		return r, nil, errors.New("the model does not take one picture of float32")
	}
	r = models.Recipe{
		Format: models.RecipeFormat, FormatVersion: models.RecipeFormatVersion, ID: name + models.DerivedVersion,
		File: models.File{
			Name: name + ".onnx", Size: int64(len(model)), SHA256: fmt.Sprintf("%x", sha256.Sum256(model)),
			Licence: "not stated", Source: "not stated", Card: blankCard,
		},
		Use: models.UseEvaluation, Alignment: arcFacePoints, Mirror: models.MirrorNone,
	}
	if r.Input, err = draftInput(inputs[0].shape); err != nil {
		return r, nil, err
	}
	if r.Output, err = draftOutput(outputs); err != nil {
		return r, nil, err
	}
	levels := "levels from -1 to 1"
	if scalesItsInput(graph, inputs[0].name) {
		levels = "levels from 0 to 255, since the model begins by scaling them"
		r.Input.Subtract, r.Input.Divide = 0, 1
	}
	keep := min(r.Output.Dim, max(160, r.Output.Dim/2))
	r.Comparison = models.RecipeComparison{Weight: 0.7, Lambda: 0.5, Keep: keep, Within: 0.5, Margin: 2}
	assumed = []string{
		"input.channels: red, green, blue",
		"input.subtract and input.divide: " + levels,
		"alignment: the five points of ArcFace",
		"comparison: the weights that suit the recommended encoder",
		`use: "evaluation"; fill in file.licence, file.source and file.card before you set "operation"`,
	}
	return r, assumed, nil
}

func draftInput(shape []int) (models.RecipeInput, error) {
	in := models.RecipeInput{Channels: "rgb", Subtract: 127.5, Divide: 127.5}
	isOnePicture := len(shape) == 4 && shape[0] <= 1
	switch {
	case isOnePicture && shape[1] == 3 && shape[2] == shape[3]:
		in.Layout = "nchw"
	case isOnePicture && shape[3] == 3 && shape[1] == shape[2]:
		in.Layout = "nhwc"
	default:
		return in, fmt.Errorf("the model takes %v, which is not one square picture in colour", shape)
	}
	in.Side = cmp.Or(shape[2], models.RecipeSide)
	return in, nil
}

// draftOutput picks the encoding. Some models also give its length or a quality, which are single numbers.
func draftOutput(outputs []tensor) (models.RecipeOutput, error) {
	encodings := slices.DeleteFunc(outputs, func(t tensor) bool {
		return !t.isFloat32 || len(t.shape) != 2 || t.shape[0] > 1 || t.shape[1] < 32 || t.shape[1] > 512
	})
	if len(encodings) != 1 {
		return models.RecipeOutput{}, fmt.Errorf("the model gives %d rows of 32 to 512 values, and an encoder gives one", len(encodings))
	}
	return models.RecipeOutput{Name: encodings[0].name, Dim: encodings[0].shape[1], Normalise: "l2"}, nil
}
