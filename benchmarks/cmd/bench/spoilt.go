package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

// measureSpoilt measures through running nodes what becomes of a listed person whose photo, or whose entry's photo, is spoilt.
// Each argument is a program, which gets a node of its own and a column in the table. Every person with two photos is listed by an
// ordinary name, a year and the first photo, and travels with the second.
func measureSpoilt(ctx context.Context, f flags) (err error) {
	if flag.NArg() == 0 || f.faces == "" {
		return errors.New("give -faces DIR and at least one binary of Vigie (make bench-spoilt does)")
	}
	var nodes []*node
	for _, binary := range flag.Args() {
		cluster, startErr := benchmarks.StartCluster(ctx, clustertest.Options{
			Binary: binary, Nodes: 1, Faces: true, Workers: 2, ModelsDir: f.models,
			Set: map[string]string{"faces.second.recipe": models.RecommendedRecipe},
		})
		if startErr != nil {
			return startErr
		}
		defer func() { err = errors.Join(err, benchmarks.RemoveCluster(cluster)) }()
		nodes = append(nodes, &node{cluster})
	}

	var page eval.Page
	defer func() { fmt.Print(page.String()) }() // The rows so far are of use after a failure too.
	page.Head(append([]string{""}, flag.Args()...)...)
	var portraits [][]byte
	for group := range strings.SplitSeq(f.groups, ",") {
		persons, err := readPersons(ctx, nodes[0], filepath.Join(f.faces, group), f.persons)
		if err != nil {
			return err
		}
		if err := measureGroup(ctx, &page, nodes, group, persons); err != nil {
			return err
		}
		for _, p := range persons[:min(len(persons), 40)] {
			portraits = append(portraits, p.live.image)
		}
	}
	return timeSearches(ctx, &page, nodes, portraits)
}

// measureGroup adds the rows of one group.
func measureGroup(ctx context.Context, page *eval.Page, nodes []*node, group string, persons []person) error {
	trials := make([]*trial, len(nodes))
	err := eval.RunQueue(len(nodes), len(nodes), func(i int) error {
		trials[i] = &trial{node: nodes[i], persons: persons, counts: map[string]*count{}}
		return trials[i].run(ctx)
	})
	if err != nil {
		return err
	}
	for _, row := range trials[0].rows {
		cells := []any{group + ": " + row}
		for _, t := range trials {
			cells = append(cells, t.counts[row])
		}
		page.Row(cells...)
	}
	return nil
}

// timeSearches gives each portrait to the nodes in turn, and adds their median times as shares of the last node's.
func timeSearches(ctx context.Context, page *eval.Page, nodes []*node, portraits [][]byte) error {
	times := make([][]time.Duration, len(nodes))
	for _, portrait := range portraits {
		for i, n := range nodes {
			began := time.Now()
			if _, err := n.search(ctx, papers{}, portrait); err != nil {
				return err
			}
			times[i] = append(times[i], time.Since(began))
		}
	}
	findMedian := func(all []time.Duration) float64 { return slices.Sorted(slices.Values(all))[len(all)/2].Seconds() }
	cells := []any{"time of a portrait's search"}
	for _, all := range times {
		cells = append(cells, fmt.Sprintf("%.2f", findMedian(all)/findMedian(times[len(times)-1])))
	}
	page.Row(cells...)
	return nil
}
