package recipe

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"

	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
)

func TestDraftReadsTheShapes(t *testing.T) {
	for layout, dim := range map[string]int{"nchw": 512, "nhwc": 128} {
		r, _, err := Draft("own", onnxtest.Model(dim, layout))
		want := models.RecipeInput{Channels: "rgb", Layout: layout, Subtract: 127.5, Divide: 127.5, Side: 112}
		if err != nil || r.Input != want || r.Output.Dim != dim || r.Use != models.UseEvaluation {
			t.Errorf("%+v, %v", r, err)
		}
	}
}

func TestDraftRefusesOtherFiles(t *testing.T) {
	whole := onnxtest.Model(128, "nchw")
	for i, file := range [][]byte{nil, []byte("<html>"), whole[:len(whole)/2], onnxtest.Model(1000, "nchw")} {
		if _, _, err := Draft("own", file); err == nil {
			t.Errorf("file %d is taken for an encoder", i)
		}
	}
}

func TestAModelThatScalesItsInputIsRecognised(t *testing.T) {
	field := func(number protowire.Number, value string) string {
		return string(protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), value))
	}
	for operators, want := range map[string]bool{"Sub Mul Conv": true, "Identity Mul": true, "Conv Mul": false, "Transpose Conv Add": false} {
		graph := ""
		for i, operator := range strings.Fields(operators) {
			graph += field(graphNode, field(nodeInput, fmt.Sprint(i))+field(nodeOutput, fmt.Sprint(i+1))+field(nodeOperator, operator))
		}
		if scalesItsInput(message(graph), "0") != want {
			t.Errorf("%s: want %t", operators, want)
		}
	}
}

// Two countries may give one name to different models, and a corrected recipe makes other templates.
func TestOnlyComparableTemplatesShareAnID(t *testing.T) {
	readID := func(change func(*models.Recipe)) string {
		r, _, _ := Draft("own", onnxtest.Model(128, "nchw"))
		change(&r)
		text, _ := json.Marshal(r)
		r, err := models.ParseRecipe(bytes.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		return r.ID
	}
	const stored = "own/ea24ed0a86" // Stored templates carry it, so no release may derive another.
	if id := readID(func(r *models.Recipe) { r.Use, r.File.Licence, r.Comparison.Weight = models.UseOperation, "MIT", 0.8 }); id != stored {
		t.Errorf("the id is %s", id)
	}
	for i, change := range []func(*models.Recipe){
		func(r *models.Recipe) { r.File.SHA256 = strings.Repeat("0", 64) },
		func(r *models.Recipe) { r.Input.Channels = "bgr" },
		func(r *models.Recipe) { r.Input.Divide = 1 },
		func(r *models.Recipe) { r.Alignment.MouthLeft[0]++ },
		func(r *models.Recipe) { r.Mirror = models.MirrorBoth },
	} {
		if readID(change) == stored {
			t.Errorf("change %d keeps the id", i)
		}
	}
}
