package search

import (
	"errors"
	"fmt"
	"path/filepath"
	"runtime"

	"vigie/matcher/face/onnx"
	"vigie/models"
)

// InstallRecommended says how the recommended second encoder is installed.
const InstallRecommended = "'vigie models add " + models.RecommendedRecipe + "', or `make models-recommended` in the sources"

// FindRecommended returns the absolute path of the models' folder if this program can run the recommended second encoder
// from it. Otherwise the error says why not; it is a *models.Problem if the model or the runtime is missing or damaged.
func FindRecommended(modelsDir string) (string, error) {
	if !onnx.Available() {
		return "", onnx.ErrAbsent
	}
	dir, err := models.FindDir(modelsDir)
	if err != nil {
		return "", err
	}
	recipe, err := models.OpenRecipe(models.RecommendedRecipe)
	if err != nil {
		return "", err
	}
	if p := models.VerifyFile(recipe.File, filepath.Join(dir, recipe.File.Name), "run "+InstallRecommended); p != nil {
		return "", p
	}
	if err := VerifyRuntime(dir); err != nil {
		return "", err
	}
	return filepath.Abs(dir)
}

// RuntimeLibrary returns the build of the ONNX Runtime for this platform.
func RuntimeLibrary() (models.Library, error) {
	platform := runtime.GOOS + "/" + runtime.GOARCH
	lib, ok := models.LibraryFor(platform)
	if !ok {
		return lib, fmt.Errorf("no build of the ONNX Runtime is known for %s", platform)
	}
	return lib, nil
}

// VerifyRuntime checks that dir holds this platform's build of the ONNX Runtime.
func VerifyRuntime(dir string) error {
	lib, err := RuntimeLibrary()
	if err != nil {
		return err
	}
	const mend = "run `make models-recommended`, or 'vigie models add-runtime' with this folder as --to"
	if p := models.VerifyFile(lib.File, filepath.Join(dir, lib.File.Name), mend); p != nil {
		return p
	}
	return nil
}

// IsDamaged reports whether an error of FindRecommended is about a file that is there, but is not the right one.
func IsDamaged(err error) bool {
	p, ok := errors.AsType[*models.Problem](err)
	return ok && p.Code != "missing"
}
