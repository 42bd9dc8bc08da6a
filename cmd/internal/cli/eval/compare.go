package eval

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
	"vigie/internal/hint"
	"vigie/matcher/eval/evalfaces"
	"vigie/matcher/face"
	"vigie/matcher/face/onnx"
	"vigie/models"
	"vigie/models/calibrate"
	"vigie/node/config"
	"vigie/node/search"
)

// side is the candidate or the models in force.
type side struct {
	Name string `json:"name"`
	search.EngineCost
	engine              face.Options
	evalfaces.Contender `json:"-"`
}

// comparison is what 'vigie calibrate --recipe' prints beside the calibration.
type comparison struct {
	*evalfaces.ContestReport
	Candidate   *side  `json:"candidate"`
	InForce     *side  `json:"in_force"`
	Calibration string `json:"calibration_in_force"`
}

// findInForce returns the second encoder of this machine's node. Without a node it is what a new one would run.
func findInForce(env *cli.Env, modelsDir string) (config.Second, error) {
	c, err := env.LoadConfig()
	if err == nil {
		return c.Faces.Second, nil
	}
	if env.ConfigFile != "" {
		return config.Second{}, err
	}
	if !errors.Is(err, fs.ErrNotExist) {
		env.Note("warning: the models in force are taken to be those of a new node: %v", err)
	}
	return findDefaultSecond(modelsDir), nil
}

// findDefaultSecond returns the second encoder that a new node would run, which may be none.
func findDefaultSecond(modelsDir string) config.Second {
	if dir, err := search.FindRecommended(modelsDir); err == nil {
		return config.Second{Recipe: models.RecommendedRecipe, Dir: dir}
	}
	return config.Second{}
}

// openSide starts an engine and its cache. The returned function ends both, given the result of the run.
func openSide(env *cli.Env, modelsDir string, o *onnx.Options, cache cacheFlags) (s *side, end func(error) error, err error) {
	e, err := openEngine(env, modelsDir, o)
	if err != nil {
		return nil, nil, err
	}
	s = &side{Name: "dlib alone", Contender: evalfaces.Contender{Engine: e}}
	key := namePipeline(e)
	if o != nil {
		s.Name = fmt.Sprintf("dlib and %s, detector %s", o.Recipe.ID, e.Detector())
		s.Parts = calibrate.PartsFor(o.Recipe)
		key += " " + o.Recipe.Fingerprint() // Somebody may correct a recipe and keep its id.
	}
	if s.Cache, err = cache.open(key); err != nil {
		return nil, nil, errors.Join(err, e.Close())
	}
	s.engine = face.Options{ModelDir: modelsDir, Workers: 1, Second: o}
	return s, func(err error) error { return errors.Join(closeCache(env, cache, s.Cache, err), e.Close()) }, nil
}

// loadInForce returns the second encoder in force, or nil, and the calibration. A process can load only one runtime, so the encoder
// gets the candidate's.
func loadInForce(env *cli.Env, modelsDir, library string) (*onnx.Options, *models.Calibration, error) {
	configured, err := findInForce(env, modelsDir)
	if err != nil {
		return nil, nil, err
	}
	second, err := search.LoadSecond(configured)
	if err != nil {
		// A node that was given the candidate before it had a calibration has never run it.
		env.Note("warning: the candidate is compared with the models of a new node, since the configured encoder can't run: %v", err)
		second, err = search.LoadSecond(findDefaultSecond(modelsDir))
	}
	if err != nil {
		return nil, nil, err
	}
	if second == nil {
		c, err := models.DefaultCalibration()
		return nil, c, err
	}
	second.Options.Library, second.Options.LibrarySHA256 = library, ""
	return &second.Options, second.Calibration, nil
}

// compareEncoders compares a recipe with the models in force, and writes its calibration if --out asks for it.
func compareEncoders(ctx context.Context, env *cli.Env, dir string, f calibrateFlags) (err error) {
	modelsDir, err := search.ModelsDir(f.models)
	if err != nil {
		return err
	}
	wanted, err := f.second.options(modelsDir)
	if err != nil {
		return err
	}
	present, calibration, err := loadInForce(env, modelsDir, wanted.Library)
	if err != nil {
		return err
	}
	candidate, endCandidate, err := openSide(env, modelsDir, wanted, f.cache)
	if err != nil {
		return err
	}
	defer func() { err = endCandidate(err) }()
	inForce, endInForce, err := openSide(env, modelsDir, present, f.cache.below("in-force"))
	if err != nil {
		return err
	}
	defer func() { err = endInForce(err) }()
	if err := evalfaces.CheckCohort(dir, f.anchor); err != nil && f.out != "" {
		env.Note("warning: no calibration can be written: %v", err)
	}
	contest, err := evalfaces.LoadContest(ctx, dir, candidate.Contender, inForce.Contender, calibration, progressOptions(env))
	if err != nil {
		return err
	}
	env.Note("fitting, which takes minutes")
	result := &comparison{Candidate: candidate, InForce: inForce, Calibration: calibration.Version()}
	if result.ContestReport, err = contest.Compare(ctx); err != nil {
		return err
	}
	if err := measureCosts(ctx, contest, candidate, inForce); err != nil {
		env.Note("warning: time and memory are not measured: %v", err)
	}
	var written *models.Calibration
	if f.out != "" {
		written, err = saveCandidate(contest, f)
	}
	return errors.Join(emitCalibration(env, f.out, written, result), err)
}

func saveCandidate(contest *evalfaces.Contest, f calibrateFlags) (*models.Calibration, error) {
	c, err := contest.Fit(f.anchor)
	if err != nil {
		return nil, hint.Wrap(err, "The comparison holds, but no calibration was written. Add persons, or run it without --out.")
	}
	if err := durable.Write(f.out, 0o644, c.Data().Write); err != nil {
		return nil, err
	}
	return c, nil
}

func measureCosts(ctx context.Context, contest *evalfaces.Contest, sides ...*side) error {
	photos, err := contest.ReadSamples(15)
	for _, s := range sides {
		if err == nil {
			s.EngineCost, err = search.MeasureCost(ctx, s.engine, photos)
		}
	}
	return err
}
