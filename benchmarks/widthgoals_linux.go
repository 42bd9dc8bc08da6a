package benchmarks

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"vigie/matcher/eval"
)

// Goal bounds the cost of some work on the long list.
type Goal struct {
	// Name selects the goal, and Work describes it.
	Name, Work string
	// AtMost bounds the ratio to the last release's cost or, if IsOfGrowth, to the cost on the short list.
	AtMost     float64
	IsOfGrowth bool
	// Measure does the work, with all that it needs first.
	Measure func(*Country, context.Context) (Cost, error) `json:"-"`
	// unit is that of the figure: see ReadFigure.
	unit string
}

// Goals is in the order of measuring. Large changes come before the post joins and before the text index exists, because both
// would repeat them.
var Goals = []Goal{
	{Name: "import", Work: "a first import", AtMost: 0.5, Measure: (*Country).getFirstImport},
	{Name: "import-memory", Work: "the command's memory for that import", AtMost: 0.33, Measure: (*Country).getFirstImport, unit: megabytes},
	{Name: "edition", Work: "an edition with 20 rows gone and 20 new", AtMost: 0.15, Measure: (*Country).importEdition},
	{Name: "change-all", Work: "a change of all entries", AtMost: 0.5, Measure: (*Country).changeAll},
	{Name: "manifest", Work: "a manifest of 5,000 travellers", AtMost: 0.5, Measure: (*Country).screenManifest},
	{Name: "papers", Work: "100 searches by papers", AtMost: 1, Measure: (*Country).searchByPapers},
	{Name: "post", Work: "a post's first list", AtMost: 0.5, Measure: (*Country).getFirstList},
	{Name: "withdrawal", Work: "a withdrawal's way to a post", AtMost: 1, Measure: (*Country).withdrawAtPost},
	{Name: "idle", Work: "an idle post's wake-ups", AtMost: 0.2, Measure: (*Country).watchIdlePost, unit: perSecond},
	{Name: "few-import", Work: "10 entries imported", AtMost: 3, IsOfGrowth: true, Measure: (*Country).importFew},
	{Name: "few-recognise", Work: "a person recognised", AtMost: 3, IsOfGrowth: true, Measure: (*Country).recognisePerson},
	{Name: "few-change", Work: "10 entries changed by case", AtMost: 3, IsOfGrowth: true, Measure: (*Country).changeCase},
	{Name: "few-erase", Work: "an entry erased", AtMost: 3, IsOfGrowth: true, Measure: (*Country).eraseEntry},
	{Name: "alert-counts", Work: "the counts of alerts, after a write", AtMost: 3, IsOfGrowth: true, Measure: readAfterWrite("alert-counts")},
	{Name: "inventory", Work: "the inventory, after a write", AtMost: 3, IsOfGrowth: true, Measure: readAfterWrite("inventory")},
	{Name: "courier", Work: "an unchanged courier's file imported", AtMost: 3, IsOfGrowth: true, Measure: (*Country).carryUnchanged},
	{Name: "text", Work: "the first search by text, with its index", AtMost: 0.5, Measure: (*Country).searchByText},
	{Name: "kill", Work: "a start after a kill", AtMost: 1, Measure: (*Country).startAfterKill},
	{Name: "version", Work: "`vigie version`", AtMost: 0.5, Measure: (*Country).printVersion},
}

func (c *Country) getFirstImport(context.Context) (Cost, error) { return c.firstImport, nil }

func (c *Country) getFirstList(ctx context.Context) (Cost, error) {
	err := c.JoinPost(ctx)
	return c.firstList, err
}

func (c *Country) importEdition(ctx context.Context) (Cost, error) {
	c.listed = slices.Concat(c.listed[20:], c.takeNewcomers(20))
	return c.Measure(ctx, func() error { return c.importPersons(ctx, c.listed, "--source", "gazette", "--withdraw-gone") })
}

func (c *Country) changeAll(ctx context.Context) (Cost, error) {
	return c.Measure(ctx, func() error {
		return c.expect(ctx, c.Home, "", "entry", "edit-many", "--all", "--add-releasable-to", "MRT", "--reason", "an agreement")
	})
}

func (c *Country) screenManifest(ctx context.Context) (Cost, error) {
	if err := writeManifest(filepath.Join(c.Dir, "ferry.csv"), c.listed); err != nil {
		return Cost{}, err
	}
	return c.Measure(ctx, func() error {
		return c.expect(ctx, c.Home, "", "match", "manifest", "ferry.csv", "--purpose", "border_check", "--reason", "a ferry")
	})
}

func (c *Country) searchByPapers(ctx context.Context) (Cost, error) {
	return c.measureMedian(ctx, nil, func() (err error) {
		for _, p := range append(drawPersons(travellerSeed, 99), c.listed[0]) {
			err = errors.Join(err, c.call(ctx, "POST", "match", object{
				"names": []object{{"full": p.name}}, "birth": object{"date": p.birth}, "purpose": "border_check", "reason": "a crossing",
				"documents": []object{{"type": "passport", "number": p.passport, "issuer": p.nationality}},
			}, nil))
		}
		return err
	})
}

func (c *Country) withdrawAtPost(ctx context.Context) (Cost, error) {
	if err := c.JoinPost(ctx); err != nil {
		return Cost{}, err
	}
	before, err := c.Post.Status(ctx, 0)
	if err != nil {
		return Cost{}, err
	}
	awaitMore := func(more int) error {
		return c.awaitPost(ctx, 200*time.Millisecond, func(entries int) bool { return entries == before.Stamp.Entries+more })
	}
	var id string
	return c.measureMedian(ctx, func() (err error) {
		if id, err = c.addEntry(ctx); err != nil {
			return err
		}
		return awaitMore(1)
	}, func() error {
		if err := c.withdrawEntry(ctx, id); err != nil {
			return err
		}
		return awaitMore(0)
	})
}

func (c *Country) watchIdlePost(ctx context.Context) (Cost, error) {
	const settling, counting = 5 * time.Second, 10 * time.Second
	if err := errors.Join(c.JoinPost(ctx), eval.Sleep(ctx, settling)); err != nil {
		return Cost{}, err
	}
	before, err := countWakeUps(c.Post.PID(0))
	if err := errors.Join(err, eval.Sleep(ctx, counting)); err != nil {
		return Cost{}, err
	}
	after, err := countWakeUps(c.Post.PID(0))
	return Cost{WakeUps: (after - before) / counting.Seconds()}, err
}

func (c *Country) importFew(ctx context.Context) (Cost, error) {
	return c.measureMedian(ctx, nil, func() error { return c.importPersons(ctx, c.takeNewcomers(10)) })
}

func (c *Country) recognisePerson(ctx context.Context) (Cost, error) {
	persons := []object{{"line": 1, "name": c.listed[0].name, "birth": c.listed[0].birth}}
	return c.measureMedian(ctx, nil, func() error { return c.call(ctx, "POST", "imports/recognise", object{"persons": persons}, nil) })
}

func (c *Country) changeCase(ctx context.Context) (Cost, error) {
	rest := c.listed
	return c.measureMedian(ctx, nil, func() error {
		rest = rest[10:]
		prefix := rest[0].reference[:len(rest[0].reference)-1]
		return c.expect(ctx, c.Home, "10 ", "entry", "edit-many", "--case", prefix, "--add-releasable-to", "GIN", "--reason", "an agreement")
	})
}

func (c *Country) eraseEntry(ctx context.Context) (Cost, error) {
	var id string
	return c.measureMedian(ctx, func() (err error) {
		id, err = c.addEntry(ctx)
		return errors.Join(err, c.withdrawEntry(ctx, id))
	}, func() error {
		return c.expect(ctx, c.Home, "", "entry", "erase", id, "--reason", "by order of the court")
	})
}

// readAfterWrite measures a GET request whose answer cannot be the one before.
func readAfterWrite(path string) func(*Country, context.Context) (Cost, error) {
	return func(c *Country, ctx context.Context) (Cost, error) {
		return c.measureMedian(ctx, func() error {
			_, err := c.addEntry(ctx)
			return err
		}, func() error { return c.call(ctx, "GET", path, nil, nil) })
	}
}

// carryUnchanged measures the import of next week's file, which has the same list.
func (c *Country) carryUnchanged(ctx context.Context) (Cost, error) {
	file := 0
	export := func() error {
		file++
		return c.expect(ctx, c.Home, "", "partner", "export", "GMB", fmt.Sprint("week", file))
	}
	read := func() error { return c.expect(ctx, c.Courier, "", "partner", "import", fmt.Sprint("week", file)) }
	for _, step := range []func() error{export, read} {
		if err := step(); err != nil {
			return Cost{}, err
		}
	}
	const runs = 3 // Each export of the long list takes seconds.
	return c.measureMedianOf(ctx, runs, export, read)
}

// searchByText returns the cost also if the search was refused for a while.
func (c *Country) searchByText(ctx context.Context) (Cost, error) {
	return c.Measure(ctx, func() error {
		search := object{"text": "pirogue Kayar", "purpose": "investigation", "reason": "a review"}
		return errors.Join(c.call(ctx, "POST", "entries/search", search, nil), AwaitTextIndex(ctx, c.Home))
	})
}

func (c *Country) startAfterKill(ctx context.Context) (Cost, error) {
	return c.Measure(ctx, func() error {
		c.Home.Kill9(0)
		return c.Home.Restart(ctx, 0)
	})
}

func (c *Country) printVersion(ctx context.Context) (Cost, error) {
	return c.measureMedian(ctx, nil, func() error {
		_, err := c.Run(ctx, "", "", "version")
		return err
	})
}
