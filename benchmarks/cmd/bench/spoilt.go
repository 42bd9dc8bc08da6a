package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/models"
)

// measureSpoilt measures through a running node what becomes of a listed person whose photo, or whose entry's photo, is spoilt.
// Every person with two photos is listed by an ordinary name, a year and the first photo, and travels with the second.
func measureSpoilt(ctx context.Context, f flags) (err error) {
	if f.faces == "" {
		return errors.New("give -faces DIR (make bench-spoilt does)")
	}
	cluster, err := benchmarks.StartCluster(ctx, clustertest.Options{
		Binary: f.binary, Nodes: 1, Faces: true, Workers: 2, ModelsDir: f.models,
		Set: map[string]string{"faces.second.recipe": models.RecommendedRecipe},
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, benchmarks.RemoveCluster(cluster)) }()
	for group := range strings.SplitSeq(f.groups, ",") {
		t := trial{node: &node{cluster}, counts: map[string]*count{}}
		if t.persons, err = readPersons(ctx, t.node, filepath.Join(f.faces, group), f.persons); err != nil {
			return err
		}
		if err := t.run(ctx); err != nil {
			return err
		}
		for _, row := range t.rows {
			fmt.Printf("%s: %s: %s\n", group, row, t.counts[row])
		}
	}
	return nil
}
