package eval

import (
	"context"
	"path/filepath"

	"vigie/cmd/internal/cli"
	"vigie/models"
)

// addDetector installs the face detector, and says when a node uses it.
func addDetector(ctx context.Context, env *cli.Env, f addFlags) (err error) {
	if f.to == "" {
		if f.to, err = defaultFolder(true); err != nil {
			return err
		}
	}
	file := models.Detector()
	path := filepath.Join(f.to, file.Name)
	switch {
	case f.file != "":
		err = models.InstallFile(file, f.file, f.to)
	case models.VerifyFile(file, path, "") != nil:
		install := func(from models.Source) error { return models.InstallDetector(from, f.to) }
		err = installPublished(ctx, env, f, models.DetectorURL, []string{file.Name}, install)
	}
	if err != nil {
		return err
	}
	env.Note("note: a node that runs a second encoder from this folder uses the detector from its next start")
	return env.Say("%s is right. Licence: %s", path, file.Licence)
}
