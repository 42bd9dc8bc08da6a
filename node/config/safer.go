package config

import (
	"maps"
	"math"
	"slices"
)

// This file has the rules for Row.Safer. None depends on the order of its two values.

func chooseLower(r *Row, first, second string) string {
	if r.measure(second) < r.measure(first) {
		return second
	}
	return first
}

func chooseHigher(r *Row, first, second string) string {
	if r.measure(second) > r.measure(first) {
		return second
	}
	return first
}

// chooseNearerDefault compares rates by their ratios to the default.
func chooseNearerDefault(r *Row, first, second string) string {
	distance := func(text string) float64 { return math.Abs(math.Log(r.measure(text) / r.measure(r.Default))) }
	switch {
	case distance(first) < distance(second):
		return first
	case distance(second) < distance(first):
		return second
	}
	return chooseHigher(r, first, second)
}

func uniteLists(_ *Row, first, second string) string {
	a, _ := parseFlow[[]string](first, "[", "]") // Format has written both.
	b, _ := parseFlow[[]string](second, "[", "]")
	return formatValue(append(a, b...))
}

// keepCommon keeps what two lists or two maps agree on.
func keepCommon(r *Row, first, second string) string {
	if r.Kind() == "list" {
		a, _ := parseFlow[[]string](first, "[", "]") // Format has written both.
		b, _ := parseFlow[[]string](second, "[", "]")
		return formatValue(slices.DeleteFunc(a, func(item string) bool { return !slices.Contains(b, item) }))
	}
	a, _ := parseFlow[map[string]string](first, "{", "}")
	b, _ := parseFlow[map[string]string](second, "{", "}")
	maps.DeleteFunc(a, func(key, value string) bool { return b[key] != value })
	return formatValue(a)
}

// IsLessSafe reports whether a change gives up the value that would win at an upgrade.
func (r *Row) IsLessSafe(from, to string) bool { return r.Safer != nil && r.Safer(r, from, to) != to }

// chooseSafer returns the value that counts where two machines had different ones.
func (r *Row) chooseSafer(first, second string) string {
	switch {
	case r.Safer != nil:
		return r.Safer(r, first, second)
	case first == r.Default:
		return second
	}
	return first
}
