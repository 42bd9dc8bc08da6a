package eval

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node/search"
)

// maxModelBytes is the size of the largest model file that a recipe can name.
const maxModelBytes = 1 << 30

// needsDraft reports whether the flags name a model file without a recipe that exists.
func (f addFlags) needsDraft() bool {
	if f.file == "" || f.recipe == models.DetectorName || strings.HasSuffix(f.recipe, ".json") {
		return false
	}
	_, err := models.OpenRecipe(f.recipe)
	return err != nil
}

// draftRecipe returns the recipe of a model file as JSON, as it is read back, and what it assumes.
func draftRecipe(name, file string, run models.RecipeRunner) (text []byte, r models.Recipe, assumed []string, err error) {
	if st, err := os.Stat(file); err == nil && (!st.Mode().IsRegular() || st.Size() > maxModelBytes) {
		return nil, r, nil, errors.New("it is not a file of at most 1 GiB")
	}
	model, err := os.ReadFile(file)
	if err != nil {
		return nil, r, nil, err
	}
	if r, assumed, err = models.DraftRecipe(name, model, run); err != nil {
		return nil, r, nil, err
	}
	if text, err = json.MarshalIndent(r, "", "  "); err != nil {
		return nil, r, nil, err
	}
	r, err = models.ParseRecipe(bytes.NewReader(text))
	return append(text, '\n'), r, assumed, err
}

// addWithDraft installs a model file, and writes its recipe beside it. It replaces neither, since a node may run them.
func addWithDraft(env *cli.Env, f addFlags) (err error) {
	stem := strings.TrimSuffix(filepath.Base(f.file), filepath.Ext(f.file))
	name := strings.Join(strings.Fields(strings.ToLower(cmp.Or(f.recipe, stem))), "-")
	text, r, assumed, err := draftRecipe(name, f.file, findRunner(env, f.to))
	if err != nil {
		return hint.Wrap(fmt.Errorf("%s: %w", f.file, err),
			"Nothing was installed. Give the ONNX file of a face encoder, and a short name: vigie models add NAME --file FILE")
	}
	if f.to == "" {
		if f.to, err = defaultFolder(true); err != nil {
			return err
		}
	}
	path := filepath.Join(f.to, name+".json")
	earlier, err := models.OpenRecipe(path)
	isNew := errors.Is(err, fs.ErrNotExist)
	other := models.VerifyFile(r.File, filepath.Join(f.to, r.File.Name), "")
	if isNew && other != nil && search.IsDamaged(other) || !isNew && earlier.File.SHA256 != r.File.SHA256 {
		return cli.Usagef("%s has another model or recipe called %s: choose a name with 'vigie models add NAME --file FILE'", f.to, name)
	}
	if !isNew {
		return env.Confirm(models.InstallFile(earlier.File, f.file, f.to), "%s is this model's recipe, and stays as it is.", path)
	}
	if err := models.InstallFile(r.File, f.file, f.to); err != nil {
		return err
	}
	if err := durable.WriteFile(path, text, 0o644); err != nil {
		return err
	}
	return env.Emit(struct {
		Recipe  string   `json:"recipe"`
		Assumed []string `json:"assumed"`
	}{path, assumed}, func(w io.Writer) {
		cli.Row(w, "recipe", path)
		cli.Fieldf(w, "read", "%d pixels (%s) in, %d values out", r.Input.Pixels(), r.Input.Layout, r.Output.Dim)
		cli.FieldEach(w, "assumed", assumed)
		cli.Row(w, "next", "check these against the makers' description, and correct the recipe")
		cli.Row(w, "", "vigie calibrate PHOTOS --recipe "+cli.ShellQuote(path)+" --out FILE")
	})
}
