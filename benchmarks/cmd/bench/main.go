package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/clusterbench"
	"vigie/benchmarks/desk"
	"vigie/matcher/eval"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// flags are the command's flags; run describes each.
type flags struct {
	area, only, out, results         string
	binary, peers                    string
	faces, portraits, portrait       string
	names, templates, models         string
	quick                            bool
	parts, press                     string
	entries, rounds                  int
	planted, fit, groups             string
	clusters, nodes, atOnce, persons int
	seed                             uint64
	// machine is read at the start, before the benchmark adds its own load.
	machine eval.Machine
}

// areas holds the driver of each value of -area.
var areas = map[string]func(context.Context, flags) error{
	"core":         measureCore,
	"faces":        measureFaces,
	"border":       measureBorder,
	"calibrations": fitShipped,
	"search":       measureSearch,
	"morphs":       measureMorphs,
	"names":        measureNames,
	"desk":         measureDesk,
	"real-names":   measureRealNames,
	"papers":       measurePapers,
	"cluster":      measureCluster,
	"regional":     measureRegional,
	"security":     measureSecurity,
	"chaos":        measureChaos,
	"face-layout":  layOutFaces,
	"cues":         measureCues,
	"spoilt":       measureSpoilt,
}

func run(ctx context.Context) (err error) {
	f := flags{machine: eval.ThisMachine(time.Now())}
	flag.StringVar(&f.binary, "binary", "bin/vigie", "the program to measure")
	flag.StringVar(&f.area, "area", "core", "what to do: "+strings.Join(slices.Sorted(maps.Keys(areas)), ", "))
	flag.StringVar(&f.faces, "faces", "", "for -area faces, search, morphs, desk, spoilt and face-layout: DIR/<group>/<person>/<photo>.jpg")
	flag.StringVar(&f.press, "press", "", "for -area border and calibrations: press photos, DIR/<person>/<photo>.jpg")
	flag.StringVar(&f.portraits, "portraits", "", "for -area morphs: the folder of consented portraits")
	flag.StringVar(&f.names, "names", "", "for -area names, desk, real-names and papers: the folder of labelled names")
	flag.StringVar(&f.templates, "templates", "", "for -area faces, search and desk: a private folder that keeps templates between runs")
	flag.StringVar(&f.peers, "peers", "", "for -area search: the program of benchmarks/peers; \"\" leaves FAISS and OpenBLAS out")
	flag.StringVar(&f.only, "only", "", "for -area search: only the steps whose name contains this, nothing is written; "+
		"for -area faces and desk: dlib or second; for -area names: accuracy or speed; "+
		"for -area cluster: of writes, faults, list, idle and edge those, with commas, nothing is written")
	flag.StringVar(&f.models, "models", "var/models", "the face models; \"\" leaves photos out")
	flag.StringVar(&f.portrait, "portrait", "var/demo-faces/profile-picture-1.jpg", "a JPEG of one face")
	flag.StringVar(&f.out, "out", "benchmarks/out", "folder of the JSON results")
	flag.StringVar(&f.results, "results", "docs/benchmarks", "the folder of the areas' pages, or one Markdown file")
	flag.StringVar(&f.parts, "parts", "", "for -area desk: only these, with commas, nothing is written: "+
		strings.Join(desk.ListParts(), ", "))
	flag.IntVar(&f.entries, "entries", 0, "for -area desk: the one length of the officials' list, nothing is written")
	flag.IntVar(&f.rounds, "rounds", 0, "for -area desk: so many rounds in place of 12, nothing is written; "+
		"for -area chaos: the least number of faults of a cluster in place of 101")
	flag.Uint64Var(&f.seed, "seed", 2026, "for -area names, desk, real-names and papers: the seed of lists and travellers; "+
		"for -area chaos: that of the first cluster's faults, the next ones count on")
	flag.StringVar(&f.planted, "planted", "", "for -area chaos: a program built with the tag plantedbugs, to see the checks fail")
	flag.IntVar(&f.clusters, "clusters", 16, "for -area chaos: how many clusters are broken, each a new one")
	flag.IntVar(&f.nodes, "nodes", 0, "for -area chaos: the voters of each, 3 to 9; 0: every fourth has five, the others three")
	flag.IntVar(&f.atOnce, "at-once", 2, "for -area chaos: how many clusters run side by side")
	flag.StringVar(&f.fit, "fit", "", "for -area cues: fit the weights, and write them to this file")
	flag.StringVar(&f.groups, "groups", "west_african,us_black,us", "for -area spoilt: the groups to measure")
	flag.IntVar(&f.persons, "persons", 120, "for -area spoilt: the most persons of a group")
	flag.BoolVar(&f.quick, "quick", false, "a short run that only shows that everything works")
	flag.Parse()
	if f.area == bareNode {
		return clusterbench.ServeBareRaft(flag.Arg(0), flag.Arg(1), os.Stdin, os.Stdout)
	}
	if areas[f.area] == nil {
		return fmt.Errorf("no such area: %s", f.area)
	}
	// The nodes have another working directory.
	if f.binary, err = filepath.Abs(f.binary); err == nil && f.models != "" {
		f.models, err = filepath.Abs(f.models)
	}
	if err != nil {
		return fmt.Errorf("find the program and the models: %w", err)
	}
	return areas[f.area](ctx, f)
}

// section is a part of a page in docs/benchmarks. Its name is that of its markers and of its JSON file.
type section struct{ name, title, command string }

// publish prints a section's text under its heading. With keep, it also writes the whole report as JSON, and the text to its page.
func (f flags) publish(s section, report any, text string, keep bool) error {
	text = f.machine.Heading(s.title, s.command) + text
	fmt.Println(text)
	if !keep {
		return nil
	}
	record := map[string]any{"machine": f.machine, "report": report}
	return errors.Join(benchmarks.WriteJSON(f.out, s.name, record), benchmarks.WriteSection(f.results, s.name, text))
}

// readPortrait returns the portrait, or nil if photos are left out.
func (f flags) readPortrait() ([]byte, error) {
	if f.models == "" {
		return nil, nil
	}
	b, err := os.ReadFile(f.portrait)
	if err != nil {
		return nil, fmt.Errorf("no portrait: run make demo-faces, or give -portrait: %w", err)
	}
	return b, nil
}

func printProgress(step string) { fmt.Fprintln(os.Stderr, time.Now().Format(time.TimeOnly), step) }
