package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

func main() {
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "spoiltphotos:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) (err error) {
	modelDir := flag.String("models", "var/models", "folder of the recommended models")
	faces := flag.String("faces", "var/faces", "folder of the photos")
	groups := flag.String("groups", "west_african,us_black,us", "the groups to measure")
	most := flag.Int("persons", 120, "the most persons of a group")
	flag.Parse()
	if flag.NArg() == 0 {
		return errors.New("name at least one binary of Vigie")
	}

	if *modelDir, err = filepath.Abs(*modelDir); err != nil {
		return err
	}
	var nodes []*node
	for _, binary := range flag.Args() {
		cluster, startErr := benchmarks.StartCluster(ctx, clustertest.Options{
			Binary: binary, Nodes: 1, Faces: true, Workers: 2, ModelsDir: *modelDir,
			Set: map[string]string{"faces.second.recipe": models.RecommendedRecipe},
		})
		if startErr != nil {
			return startErr
		}
		defer func() { err = errors.Join(err, benchmarks.RemoveCluster(cluster)) }()
		nodes = append(nodes, &node{cluster})
	}

	fmt.Println("| | " + strings.Join(flag.Args(), " | ") + " |")
	var portraits [][]byte
	for group := range strings.SplitSeq(*groups, ",") {
		persons, err := readPersons(ctx, nodes[0], filepath.Join(*faces, group), *most)
		if err != nil {
			return err
		}
		if err := measureGroup(ctx, nodes, group, persons); err != nil {
			return err
		}
		for _, p := range persons[:min(len(persons), 40)] {
			portraits = append(portraits, p.live.image)
		}
	}
	return timeSearches(ctx, nodes, portraits)
}

// measureGroup prints the rows of one group.
func measureGroup(ctx context.Context, nodes []*node, group string, persons []person) error {
	trials := make([]*trial, len(nodes))
	err := eval.RunQueue(len(nodes), len(nodes), func(i int) error {
		trials[i] = &trial{node: nodes[i], persons: persons, counts: map[string]*count{}}
		return trials[i].run(ctx)
	})
	if err != nil {
		return err
	}
	for _, row := range trials[0].rows {
		fmt.Printf("| %s: %s |", group, row)
		for _, t := range trials {
			fmt.Printf(" %s |", t.counts[row])
		}
		fmt.Println()
	}
	return nil
}

// timeSearches gives each portrait to the nodes in turn, and prints their median times as shares of the last node's.
func timeSearches(ctx context.Context, nodes []*node, portraits [][]byte) error {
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
	fmt.Print("| time of a portrait's search |")
	for _, all := range times {
		fmt.Printf(" %.2f |", findMedian(all)/findMedian(times[len(times)-1]))
	}
	fmt.Println()
	return nil
}
