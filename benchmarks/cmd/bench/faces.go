package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"

	"vigie/matcher/eval"
	"vigie/matcher/eval/evalfaces"
	"vigie/matcher/face"
	"vigie/matcher/face/onnx"
	"vigie/models"
)

// degradedPersons is how many persons of each group lend a probe that is made worse:
// of the test data, all with two photos of the smallest group and as many of the
// others, a minute on two cores.
const degradedPersons = 29

// measureFaces evaluates dlib alone on a folder of labelled photos, and then the recommended models, where
// `make models-recommended` has installed them.
func measureFaces(ctx context.Context, f flags) error {
	if f.only != "second" {
		if err := f.measure(ctx, nil, "faces", "dlib alone"); err != nil {
			return err
		}
	}
	second, err := f.second()
	if err != nil || second == nil {
		return err
	}
	return f.measure(ctx, second, "faces-second", "dlib and "+models.RecommendedRecipe+", as recommended")
}

// startEngine starts a face engine, with a second encoder unless second is nil.
func (f flags) startEngine(second *onnx.Options) (*face.Engine, error) {
	engine, err := face.NewEngine(face.Options{
		ModelDir: f.models, Second: second, Workers: runtime.NumCPU(), Queue: 1000, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return nil, fmt.Errorf("start the face engine: %w", err)
	}
	return engine, nil
}

// startInstalledEngine starts a face engine, with the recommended second encoder if it is installed.
func (f flags) startInstalledEngine() (*face.Engine, error) {
	second, err := f.second()
	if err != nil {
		return nil, err
	}
	return f.startEngine(second)
}

// second says how to run the recommended second encoder; nil if it is not installed.
func (f flags) second() (*onnx.Options, error) {
	if f.only == "dlib" {
		return nil, nil
	}
	r, err := models.OpenRecipe(models.RecommendedRecipe)
	if err != nil {
		return nil, err
	}
	o := onnx.Options{Library: filepath.Join(f.models, "libonnxruntime.so.1"), Model: filepath.Join(f.models, r.File.Name), Recipe: r}
	if _, err := os.Stat(o.Model); err != nil {
		fmt.Fprintf(os.Stderr, "*** SKIPPED the second encoder: no %s; run make models-recommended\n", o.Model)
		return nil, nil
	}
	return &o, nil
}

// measure evaluates an engine with its built-in calibration.
func (f flags) measure(ctx context.Context, second *onnx.Options, name, title string) error {
	engine, err := f.startEngine(second)
	if err != nil {
		return err
	}
	defer func() { _ = engine.Close() }()
	cal, err := models.BuiltinCalibration(engine.Model())
	if err != nil {
		return fmt.Errorf("read the calibration: %w", err)
	}
	o := evalfaces.Options{Degrade: degradedPersons, Learned: true, Progress: func(step string, done, total int) {
		if done%200 == 0 || done == total {
			fmt.Fprintf(os.Stderr, "%s: %d of %d\n", step, done, total)
		}
	}}
	if f.templates != "" {
		if o.Cache, err = evalfaces.OpenCache(f.templates, engine.Pipeline()); err != nil {
			return err
		}
		defer func() { _ = o.Cache.Close(true) }()
	}
	report, err := evalfaces.Run(ctx, f.faces, engine, cal, o)
	if err != nil {
		return fmt.Errorf("evaluate the faces: %w", err)
	}
	if busy(f.machine) {
		report.Notes = append(report.Notes, "The machine was busy (load before "+f.machine.LoadAvg+
			"): the stage times are too long. The error rates do not depend on it.")
	}
	if err := evalfaces.WriteCard(filepath.Join(f.out, name), report, f.machine); err != nil {
		return fmt.Errorf("write the model card: %w", err)
	}
	text := report.Summary() + "\n" + report.Growth.DescribeFurthest()
	return f.publish(section{name, title, "make bench-faces"}, report, text, true)
}

// busy tells whether more ran on the machine than it has cores for.
func busy(m eval.Machine) bool {
	var load float64
	n, err := fmt.Sscan(m.LoadAvg, &load)
	return err == nil && n == 1 && load > float64(m.Cores)
}

// encodeWithInstalled gives the templates of the test photos by dlib and, if it is installed, the recommended encoder.
func encodeWithInstalled(ctx context.Context, f flags) (*evalfaces.Set, error) {
	engine, err := f.startInstalledEngine()
	if err != nil {
		return nil, err
	}
	defer func() { _ = engine.Close() }()
	var o evalfaces.Options
	if f.templates != "" {
		if o.Cache, err = evalfaces.OpenCache(f.templates, engine.Pipeline()); err != nil {
			return nil, err
		}
		defer func() { _ = o.Cache.Close(true) }()
	}
	return evalfaces.Load(ctx, f.faces, engine, o)
}
