package models_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
)

func TestDraftReadsTheShapes(t *testing.T) {
	for layout, dim := range map[string]int{"nchw": 512, "nhwc": 128} {
		r, _, err := models.DraftRecipe("own", onnxtest.Model(dim, layout), nil)
		want := models.RecipeInput{Channels: "rgb", Layout: layout, Subtract: 127.5, Divide: 127.5, Side: 112}
		if err != nil || r.Input != want || r.Output.Dim != dim || r.Use != models.UseEvaluation {
			t.Errorf("%+v, %v", r, err)
		}
	}
}

func TestDraftRefusesOtherFiles(t *testing.T) {
	whole := onnxtest.Model(128, "nchw")
	for i, file := range [][]byte{nil, []byte("<html>"), whole[:len(whole)/2], onnxtest.Model(1000, "nchw")} {
		if _, _, err := models.DraftRecipe("own", file, nil); err == nil {
			t.Errorf("file %d is taken for an encoder", i)
		}
	}
}

// Two countries may give one name to different models, and a corrected recipe makes other templates.
func TestOnlyComparableTemplatesShareAnID(t *testing.T) {
	readID := func(change func(*models.Recipe)) string {
		r, _, _ := models.DraftRecipe("own", onnxtest.Model(128, "nchw"), nil)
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
