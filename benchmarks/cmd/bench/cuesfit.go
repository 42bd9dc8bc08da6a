package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"

	"vigie/matcher/eval/conditions"
	"vigie/matcher/face/condition"
	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// task says how one classifier is fitted.
type task struct {
	component string
	condition conditions.Condition
	// penalty pulls the weights towards zero, and rate is the first step of the descent.
	penalty, rate float64
	// unlabelled is the share of the other examples that really are in the condition: press photos have sunglasses of their own.
	unlabelled float64
}

var tasks = []task{
	{component: watchlist.ComponentEyesCover, condition: conditions.Sunglasses, penalty: 6e-3, rate: 0.005, unlabelled: 0.007},
	{component: watchlist.ComponentMouthCover, condition: conditions.Cloth, penalty: 2e-3, rate: 0.005},
	{component: watchlist.ComponentBlur, condition: conditions.Shake, penalty: 5e-5, rate: 0.05},
	{component: watchlist.ComponentPhotocopy, condition: conditions.Photocopy, penalty: 1e-4, rate: 0.05},
}

func fitCues(modelDir string, paths []string, out string) error {
	recognizer, err := dlib.Open(modelDir)
	if err != nil {
		return err
	}
	defer recognizer.Close()
	c := collector{recognizer: recognizer, random: rand.New(rand.NewPCG(1, 1))}
	for _, path := range paths {
		if err := c.addPhoto(path); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
	}
	model := map[string]condition.Classifier{}
	for _, t := range tasks {
		if !slices.ContainsFunc(c.examples, t.isPositive) {
			return fmt.Errorf("no example of %s: give more photos", t.condition)
		}
		model[t.component] = t.fitClassifier(t.selectExamples(c.examples))
	}
	text, err := json.Marshal(model)
	if err != nil {
		return err
	}
	return os.WriteFile(out, append(text, '\n'), 0o600)
}

func (t task) isPositive(e example) bool { return e.condition == t.condition }

// isNegative holds photocopies against sound photos alone, since a flat cover has hard tones too.
func (t task) isNegative(e example) bool {
	if t.condition == conditions.Photocopy {
		return e.condition == clean || e.condition == monochrome
	}
	return e.condition != t.condition && e.condition != monochrome
}

// selectExamples leaves out the negative examples that a first fit finds most like the condition.
func (t task) selectExamples(all []example) []example {
	var positive, negative []example
	for _, e := range all {
		if t.isPositive(e) {
			positive = append(positive, e)
		} else if t.isNegative(e) {
			negative = append(negative, e)
		}
	}
	first := t.fitClassifier(slices.Concat(positive, negative))
	slices.SortStableFunc(negative, func(a, b example) int {
		return cmp.Compare(first.Score(b.features[t.component]), first.Score(a.features[t.component]))
	})
	return slices.Concat(positive, negative[int(t.unlabelled*float64(len(negative))):])
}

// fitClassifier runs a stochastic gradient descent on centred features.
func (t task) fitClassifier(examples []example) condition.Classifier {
	const passes = 40
	size := len(examples[0].features[t.component])
	mean, centred := make([]float64, size), make([]float64, size)
	for _, e := range examples {
		for i, feature := range e.features[t.component] {
			mean[i] += feature / float64(len(examples))
		}
	}
	c := condition.Classifier{Weights: make([]float64, size)}
	random := rand.New(rand.NewPCG(1, 1))
	for pass := range passes {
		rate := t.rate * float64(passes-pass) / passes
		for _, at := range random.Perm(len(examples)) {
			for i, feature := range examples[at].features[t.component] {
				centred[i] = feature - mean[i]
			}
			miss := c.Score(centred)
			if t.isPositive(examples[at]) {
				miss--
			}
			c.Bias -= rate * miss
			for i, feature := range centred {
				c.Weights[i] -= rate * (miss*feature + t.penalty*c.Weights[i])
			}
		}
	}
	for i, weight := range c.Weights {
		c.Weights[i] = math.Round(weight*1e4) / 1e4
		c.Bias -= c.Weights[i] * mean[i]
	}
	return c
}
