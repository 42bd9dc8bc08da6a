package eval

import (
	"fmt"
	"os"
	"path/filepath"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/matcher/face/onnx"
	"vigie/models"
	"vigie/node/search"
)

// findRunner looks for the ONNX Runtime in a folder and beside the other models. Without one it says so and returns nil,
// because a script may install the runtime afterwards.
func findRunner(env *cli.Env, folder string) models.RecipeRunner {
	modelsDir, _ := models.FindDir("")
	library, _ := search.RuntimeLibrary() // VerifyRuntime fails likewise.
	for _, dir := range []string{folder, modelsDir, secondDir} {
		if dir == "" || !onnx.Available() || search.VerifyRuntime(dir) != nil {
			continue
		}
		return func(model []byte, in models.RecipeInput) ([]models.Tensor, error) {
			_, outputs := models.ListTensors(model)
			shapes, err := onnx.RunOnce(filepath.Join(dir, library.File.Name), model, in)
			for i, shape := range shapes {
				outputs[i].Shape = shape
			}
			return outputs, err
		}
	}
	env.Note("note: the model is not run, because the ONNX Runtime is missing. Run 'vigie models add-runtime', and this command again")
	return nil
}

// installTried installs a recipe's model file if it runs.
func installTried(env *cli.Env, r models.Recipe, file, folder string) error {
	if models.VerifyFile(r.File, file, "") == nil { // InstallFile says what is wrong with any other file.
		model, err := os.ReadFile(file)
		if err == nil {
			err = models.CheckRecipe(r, model, findRunner(env, folder))
		}
		if err != nil {
			return hint.Wrap(fmt.Errorf("%s: %w", file, err), "Nothing was installed.")
		}
	}
	return models.InstallFile(r.File, file, folder)
}
