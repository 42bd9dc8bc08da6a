package models

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
)

// The identity of a recipe file. A binary refuses a format version that it does
// not know.
const (
	RecipeFormat        = "vigie-encoder-recipe"
	RecipeFormatVersion = 1
)

// RecipeSide is the side, in pixels, at which a face is cut out for a second encoder.
// It is the input size of ArcFace-shaped encoders.
const RecipeSide = 112

// maxRecipeBytes bounds what ParseRecipe reads.
const maxRecipeBytes = 64 << 10

// maxModelBytes bounds the files that a recipe names.
const maxModelBytes = 1 << 30

// Recipe says how an ONNX face encoder is to be fed, and what may be done with
// it: everything that its templates depend on besides the photo.
type Recipe struct {
	Format        string `json:"format"`
	FormatVersion int    `json:"format_version"`
	// ID names encoder and recipe in template models; another recipe needs another
	// ID, since its templates can't be compared with these. In a file, NAME/* stands for NAME and the Fingerprint.
	ID string `json:"id"`
	// File is the model file, with its digest, licence, source and card.
	File File `json:"file"`
	// Original is what File is converted from; zero for a model that is published as ONNX.
	Original Original `json:"original,omitzero"`
	// Use is UseOperation or UseEvaluation.
	Use string `json:"use"`

	Input     RecipeInput     `json:"input"`
	Alignment RecipeAlignment `json:"alignment"`
	Output    RecipeOutput    `json:"output"`
	// Mirror says whose encoding is the mean direction of the face and its mirror
	// image: MirrorNone, MirrorReferences or MirrorBoth. Each costs a forward pass.
	Mirror string `json:"mirror"`
	// Comparison is how a calibration joins the encoder with dlib; templates do not
	// depend on it.
	Comparison RecipeComparison `json:"comparison"`
}

// RecipeComparison holds the choices of a composite calibration that are not
// fitted.
type RecipeComparison struct {
	// Weight is the encoder's share of the score, dlib has the rest.
	Weight float64 `json:"weight"`
	// Lambda is the share of the mean variance that is added before whitening, Keep
	// the number of leading whitened dimensions that count.
	Lambda float64 `json:"lambda"`
	Keep   int     `json:"keep"`
	// Within is how strongly both encoders' spaces damp the directions in which photos of one person differ; 0 leaves them.
	Within float64 `json:"within,omitempty"`
	// Margin is the factor by which low false match rates are stated higher than they were fitted, for an encoder whose
	// closest strangers are more frequent than the fitted tail says; 0 states them as fitted.
	Margin float64 `json:"margin,omitempty"`
}

// What a model may be used for. UseEvaluation is for weights whose training data
// is undocumented: measuring is allowed, and a node that runs them says so.
const (
	UseOperation  = "operation"
	UseEvaluation = "evaluation"
)

// Whose encoding includes the mirror image.
const (
	MirrorNone       = "none"
	MirrorReferences = "references"
	MirrorBoth       = "both"
)

// RecipeInput is how pixels become the input tensor of 1 x 3 x Side x Side ("nchw")
// or 1 x Side x Side x 3 ("nhwc") float32: (level - Subtract) / Divide, levels being
// 0 to 255.
type RecipeInput struct {
	// Name is the input's name in the model; empty takes its only input.
	Name     string  `json:"name,omitempty"`
	Channels string  `json:"channels"` // "rgb" or "bgr"
	Layout   string  `json:"layout"`   // "nchw" or "nhwc"
	Subtract float64 `json:"subtract"`
	Divide   float64 `json:"divide"`
	// Side is the side of the input in pixels, 64 to 256, or 0 for RecipeSide.
	Side int `json:"side,omitempty"`
}

// Pixels returns the side of the input in pixels.
func (in RecipeInput) Pixels() int { return cmp.Or(in.Side, RecipeSide) }

// RecipeAlignment says where three points of the face lie in the picture of
// 112 x 112 pixels, which is then scaled to the input's side: the similarity with the
// least squares brings them there. Eyes are named as on the picture; an eye's centre
// is the middle of its two corners, the nose's base is the fifth landmark of dlib.
type RecipeAlignment struct {
	LeftEye  [2]float64 `json:"left_eye"`
	RightEye [2]float64 `json:"right_eye"`
	NoseBase [2]float64 `json:"nose_base,omitzero"`
	// With these three, a face is aligned by YuNet's five points. NoseBase may then be left out.
	NoseTip    [2]float64 `json:"nose_tip,omitzero"`
	MouthLeft  [2]float64 `json:"mouth_left,omitzero"`
	MouthRight [2]float64 `json:"mouth_right,omitzero"`
}

// HasFivePoints reports whether the alignment names the tip of the nose or the corners of the mouth.
func (a RecipeAlignment) HasFivePoints() bool {
	return cmp.Or(a.NoseTip, a.MouthLeft, a.MouthRight) != [2]float64{}
}

// FindNoseBase returns NoseBase, or else its usual place: a good third of the way from the tip of the nose to the mouth.
func (a RecipeAlignment) FindNoseBase() [2]float64 {
	var usual [2]float64
	for i, tip := range a.NoseTip {
		usual[i] = tip + 0.35*((a.MouthLeft[i]+a.MouthRight[i])/2-tip)
	}
	return cmp.Or(a.NoseBase, usual)
}

// RecipeOutput is what the model gives.
type RecipeOutput struct {
	// Name is the output's name in the model; empty takes its only output.
	Name string `json:"name,omitempty"`
	// Dim is 32 to 512.
	Dim int `json:"dim"`
	// Normalise is "l2" when only the direction of the output counts, "none" when
	// its length does too: it weighs the mirror image.
	Normalise string `json:"normalise"`
}

var recipeID = lazyregexp.New(`^[a-z0-9][a-z0-9._-]{0,39}(/[a-z0-9][a-z0-9._-]{0,39})?$`)

// ParseRecipe reads a recipe and checks every field. Unknown fields and anything
// after the recipe are errors.
func ParseRecipe(r io.Reader) (Recipe, error) {
	var out Recipe
	b, err := io.ReadAll(io.LimitReader(r, maxRecipeBytes+1))
	if err != nil {
		return out, fmt.Errorf("read recipe: %w", err)
	}
	if len(b) > maxRecipeBytes {
		return out, fmt.Errorf("read recipe: more than %d bytes", maxRecipeBytes)
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&out); err != nil {
		return Recipe{}, fmt.Errorf("read recipe: %w", err)
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return Recipe{}, errors.New("read recipe: something follows the recipe")
	}
	if name, isDerived := strings.CutSuffix(out.ID, DerivedVersion); isDerived {
		out.ID = name + "/" + out.Fingerprint()
	}
	if err := out.Check(); err != nil {
		return Recipe{}, err
	}
	return out, nil
}

// Check reports the first fault of a recipe, with its field, or nil.
func (r Recipe) Check() error {
	oneOf := func(v string, of ...string) bool { return slices.Contains(of, v) }
	square := func(p [2]float64) bool {
		return p[0] >= 0 && p[0] <= RecipeSide && p[1] >= 0 && p[1] <= RecipeSide
	}
	a, o, plain := r.Alignment, r.Original, r.Original == Original{}
	eyes, base, byThree := max(a.LeftEye[1], a.RightEye[1]), a.FindNoseBase(), !a.HasFivePoints()
	below := func(p [2]float64, y float64) bool { return square(p) && p[1] > y }
	for _, rule := range []struct {
		ok           bool
		field, wants string
	}{
		{r.Format == RecipeFormat, "format", fmt.Sprintf("must be %q", RecipeFormat)},
		{r.FormatVersion == RecipeFormatVersion, "format_version", fmt.Sprintf("this program knows %d", RecipeFormatVersion)},
		{recipeID.MatchString(r.ID), "id", "use NAME/VERSION of small letters, digits, dots and dashes"},
		{plainName(r.File.Name), "file.name", "name the model file, without a folder"},
		{r.File.Size > 0 && r.File.Size <= maxModelBytes, "file.size", "give the size in bytes, at most 1 GiB"},
		{digestRE.MatchString(r.File.SHA256), "file.sha256", "give 64 small hexadecimal digits"},
		{len(r.File.Licence) >= 3, "file.licence", "say under which terms the weights may be used"},
		{len(r.File.Source) >= 3, "file.source", "say where the weights come from"},
		{len(r.File.Card) >= 100, "file.card", "say what it is, what it was trained on, what is published of it and how it fails"},
		{plain || strings.HasPrefix(o.URL, "https://"), "original.url", "give the https address of the folder of both files"},
		{plain || o.Graph.valid(), "original.graph", "give the name, size and sha256 of the .xml file"},
		{plain || o.Weights.valid(), "original.weights", "give the name, size and sha256 of the .bin file"},
		{oneOf(r.Use, UseOperation, UseEvaluation), "use", `use "operation" or "evaluation"`},
		{oneOf(r.Input.Channels, "rgb", "bgr"), "input.channels", `use "rgb" or "bgr"`},
		{oneOf(r.Input.Layout, "nchw", "nhwc"), "input.layout", `use "nchw" or "nhwc"`},
		{r.Input.Subtract >= 0 && r.Input.Subtract <= 255, "input.subtract", "use 0 to 255"},
		{r.Input.Divide >= 1 && r.Input.Divide <= 255, "input.divide", "use 1 to 255"},
		{r.Input.Pixels() >= 64 && r.Input.Pixels() <= 256, "input.side", "use 64 to 256"},
		{square(a.LeftEye), "alignment.left_eye", "use 0 to 112"},
		{square(a.RightEye) && a.RightEye[0]-a.LeftEye[0] >= 10, "alignment.right_eye", "use 0 to 112, at least 10 right of the left eye"},
		{byThree || below(a.NoseTip, eyes), "alignment.nose_tip", "use 0 to 112, below the eyes"},
		{byThree || below(a.MouthLeft, a.NoseTip[1]), "alignment.mouth_left", "use 0 to 112, below the nose"},
		{byThree || below(a.MouthRight, a.NoseTip[1]), "alignment.mouth_right", "use 0 to 112, below the nose"},
		{byThree || a.MouthRight[0] > a.MouthLeft[0], "alignment.mouth_right", "put it right of mouth_left, as on the picture"},
		{below(base, eyes), "alignment.nose_base", "use 0 to 112, below the eyes"},
		{r.Output.Dim >= 32 && r.Output.Dim <= 512, "output.dim", "use 32 to 512"},
		{oneOf(r.Output.Normalise, "l2", "none"), "output.normalise", `use "l2" or "none"`},
		{oneOf(r.Mirror, MirrorNone, MirrorReferences, MirrorBoth), "mirror", `use "none", "references" or "both"`},
		{r.Comparison.Weight > 0 && r.Comparison.Weight < 1, "comparison.weight", "use a share between 0 and 1"},
		{r.Comparison.Lambda >= 0.01 && r.Comparison.Lambda <= 100, "comparison.lambda", "use 0.01 to 100"},
		{r.Comparison.Keep >= 16 && r.Comparison.Keep <= r.Output.Dim, "comparison.keep", "use 16 to output.dim"},
		{r.Comparison.Within >= 0 && r.Comparison.Within <= 10, "comparison.within", "use 0 to 10"},
		{r.Comparison.Margin == 0 || r.Comparison.Margin >= 1 && r.Comparison.Margin <= 5, "comparison.margin", "use 1 to 5"},
	} {
		if !rule.ok {
			return fmt.Errorf("recipe: %s: %s", rule.field, rule.wants)
		}
	}
	return nil
}

var digestRE = lazyregexp.New(`^[0-9a-f]{64}$`)

func plainName(s string) bool {
	return s != "" && len(s) <= 200 && s != "." && s != ".." && !strings.ContainsAny(s, "/\\\x00")
}

// TemplateDim returns the number of values that the encoder takes up in a template: its own, then zeros up to 128 or
// 512. Nodes and partners of every release accept templates of those lengths, and refuse others.
func (r Recipe) TemplateDim() int {
	if r.Output.Dim <= 128 {
		return 128
	}
	return 512
}

// CompositeModel names templates that hold a dlib template and, after it, the
// recipe's encoding of the same face.
func (r Recipe) CompositeModel() string { return DlibModel + watchlist.ModelJoin + r.ID }

// DerivedVersion ends the id of a recipe file whose version is its Fingerprint.
const DerivedVersion = "/*"

// Fingerprint is a short digest of all that the recipe's templates depend on. Stored templates carry it, so it must never change.
func (r Recipe) Fingerprint() string {
	in, a, out := r.Input, r.Alignment, r.Output
	return watchlist.Digest(fmt.Appendln(nil,
		r.File.SHA256, in.Channels, in.Layout, in.Subtract, in.Divide, in.Pixels(),
		a.LeftEye, a.RightEye, a.NoseBase, a.NoseTip, a.MouthLeft, a.MouthRight, out.Name, out.Dim, out.Normalise, r.Mirror,
	))[:10]
}
