package eval

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node/search"
)

// addFlags holds the flags of 'vigie models add'.
type addFlags struct{ recipe, file, from, url, to string }

func modelsAddCmd(env *cli.Env) *cobra.Command {
	var f addFlags
	cmd := &cobra.Command{
		Use: "add RECIPE [--from DIR | --file FILE]", Short: "Verify and install the model file of a second encoder",
		Args: cli.Args(cobra.MaximumNArgs(1), "one recipe"),
		Long: `RECIPE is a built-in name or a file NAME.json. The recommended one is reid-0095: its
two files are downloaded from Intel (2.6 MB) or taken from the folder of --from, checked
by size and SHA-256, and converted for the ONNX Runtime. They go beside dlib's models,
where 'vigie init', 'vigie join' and 'vigie evaluate faces --recipe' find them. A node
that exists already changes only when its configuration says so: faces.second.

In place of a recipe, yunet names the face detector (323 kB). A node with a second encoder
uses it if it is in the same folder, and then finds covered and dark faces too.

For other recipes, --file names the ONNX file, which is copied if its digest matches the
recipe. 'vigie calibrate --recipe' then fits a calibration for dlib and that encoder
together, and says whether they are better.

An ONNX file without a recipe gets one: give the file in place of RECIPE, or a new name and
--file. What the file does not say is assumed from the ArcFace convention, and printed.`,
		Example: `  vigie models add reid-0095
  vigie models add yunet
  vigie models add arcface.onnx
  vigie models add reid-0095 --from /media/usb/intel
  vigie models add sface-2021dec --file face_recognition_sface_2021dec.onnx --to /usr/share/vigie/models`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 {
				if f.recipe != "" {
					return cli.Usagef("name the recipe once: as the argument, or with --recipe")
				}
				f.recipe = args[0]
			}
			if strings.EqualFold(filepath.Ext(f.recipe), ".onnx") && f.file == "" {
				f.file, f.recipe = f.recipe, ""
			}
			if f.needsDraft() {
				return addWithDraft(env, f)
			}
			if f.recipe == "" {
				return cli.Usagef("name the recipe, such as %s; 'vigie models recipes' lists them", models.RecommendedRecipe)
			}
			for _, name := range []string{"file", "from", "url"} { // An unset variable in a script must not start a download.
				if flag := cmd.Flags().Lookup(name); flag.Changed && flag.Value.String() == "" {
					return cli.Usagef("--%s is empty: give it a value, or leave it out", name)
				}
			}
			if f.recipe == models.DetectorName {
				return addDetector(cmd.Context(), env, f)
			}
			return addModel(cmd.Context(), env, f)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&f.recipe, "recipe", "", "recipe of the encoder, in place of the argument")
	flags.StringVar(&f.file, "file", "", "the recipe's ONNX file")
	flags.StringVar(&f.from, "from", "", "folder that holds the publisher's files")
	flags.StringVar(&f.url, "url", "", "address of a folder to download those files from (default: the publisher's)")
	flags.StringVar(&f.to, "to", "", "folder to install into (default: that of dlib's models, but "+secondDir+" for a recipe's --file)")
	cmd.MarkFlagsMutuallyExclusive("file", "from", "url")
	return cmd
}

// addModel installs a recipe's model file, and says what is left to do.
func addModel(ctx context.Context, env *cli.Env, f addFlags) error {
	r, err := models.OpenRecipe(f.recipe)
	if err != nil {
		return err
	}
	recommended := f.recipe == models.RecommendedRecipe
	if f.to == "" {
		if f.to, err = defaultFolder(recommended); err != nil {
			return err
		}
	}
	switch {
	case f.file != "":
		err = installTried(env, r, f.file, f.to)
	case r.Original == models.Original{}:
		err = cli.Usagef("name the recipe and the model file: --recipe RECIPE --file FILE")
	case models.VerifyFile(r.File, filepath.Join(f.to, r.File.Name), "") != nil:
		install := func(from models.Source) error { return models.InstallOriginal(r, from, f.to) }
		err = installPublished(ctx, env, f, r.Original.URL, []string{r.Original.Graph.Name, r.Original.Weights.Name}, install)
	}
	if err != nil {
		return err
	}
	if r.Use == models.UseEvaluation {
		env.Note("note: %s is for evaluation only: %s", r.ID, r.File.Licence)
	}
	if recommended {
		noteNextSteps(env, f.to)
	}
	return env.Say("%s is right. Licence: %s", filepath.Join(f.to, r.File.Name), r.File.Licence)
}

// defaultFolder returns the folder that a model is installed into without --to.
func defaultFolder(recommended bool) (string, error) {
	if !recommended {
		return secondDir, nil
	}
	dir, err := models.FindDir("")
	if err != nil && os.Getenv(models.EnvDir) == "" {
		return firstDir, nil // dlib's models are not installed yet, and will go there too.
	}
	return dir, err
}

// findSourceFolder returns the folder of --from, unless a file is not there but in a folder with the model's name, below
// or beside it.
func (f addFlags) findSourceFolder(file string) string {
	for _, dir := range []string{f.from, filepath.Join(f.from, f.recipe), filepath.Join(f.from, "..", f.recipe)} {
		if content, _, err := models.FolderSource(dir)(file); err == nil {
			content.Close()
			return dir
		}
	}
	return f.from
}

// installPublished installs a publisher's files, from a folder or from the web.
func installPublished(
	ctx context.Context, env *cli.Env, f addFlags, address string, files []string, install func(models.Source) error,
) error {
	source := models.FolderSource(f.findSourceFolder(files[0]))
	if f.from == "" {
		folder, err := url.Parse(cmp.Or(f.url, address))
		if err != nil || folder.Scheme != "https" && folder.Scheme != "http" || folder.Host == "" {
			return cli.Usagef("--url: give an address that begins with https:// or http://; for a folder of this machine use --from")
		}
		env.Note("downloading from %s", folder.Redacted())
		source = models.Download(ctx, folder, env.Err)
	}
	err := install(source)
	if _, local := errors.AsType[*fs.PathError](err); local && errors.Is(err, fs.ErrPermission) {
		return hint.Wrap(err, "Nothing was installed. Run the command as a user who has that right, such as root.")
	} else if err != nil {
		return hint.Wrap(err, "Nothing was installed. Fetch %s from %s on any machine, and name the folder with --from DIR.",
			strings.Join(files, ", "), address)
	}
	return nil
}

// noteNextSteps says what else a node needs to run the recommended encoder from dir.
func noteNextSteps(env *cli.Env, dir string) {
	if err := search.VerifyRuntime(dir); err != nil {
		env.Note("note: the encoder needs the ONNX Runtime: %v", err)
	}
	if abs, err := filepath.Abs(dir); err == nil {
		env.Note("note: on a node that exists already, set faces.second.recipe to %q and faces.second.dir to %q, and restart it",
			models.RecommendedRecipe, abs)
	}
}
