package calibrate

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"vigie/models"
)

// Sample is one photo with the label of its person.
type Sample struct {
	Person string
	// Template is what enrolment makes of the photo. Probe is what a search makes
	// of it; nil where both are the same.
	Template, Probe []float32
	// Degraded are the templates of copies of the photo in poor conditions, if any. They teach the space which
	// directions show a condition and not a person, and are never compared.
	Degraded [][]float32
}

// Values gives the sample with the values from and up to to of its templates.
func (s Sample) Values(from, to int) Sample {
	s.Template = s.Template[from:to]
	if s.Probe != nil {
		s.Probe = s.Probe[from:to]
	}
	s.Degraded = slices.Clone(s.Degraded)
	for i, t := range s.Degraded {
		s.Degraded[i] = t[from:to]
	}
	return s
}

func (s Sample) probe() []float32 {
	if s.Probe == nil {
		return s.Template
	}
	return s.Probe
}

// Group is a population whose members are compared with each other.
type Group struct {
	Name    string
	Samples []Sample
}

// Pairs holds pairs of persons that may be one person under two labels; they
// are left out of impostor scores and stay in one fold.
type Pairs map[[2]string]bool

// Add adds a pair in both orders.
func (p Pairs) Add(a, b string) { p[[2]string{a, b}], p[[2]string{b, a}] = true, true }

// Input is what a calibration is fitted on.
type Input struct {
	// Model is the model and recipe of all templates.
	Model string
	// Parts divide composite templates; none for those of one encoder.
	Parts    []Part
	Groups   []Group
	Excluded Pairs
	// Together holds further pairs of persons that stay in one fold and count as
	// impostors all the same.
	Together Pairs
	// InputSHA256 identifies the photos and is recorded in the file.
	InputSHA256 string
}

// Options steer a fit; the zero value is good.
type Options struct {
	// Anchor is the group that gets half of the cohort's weight; the others share
	// the other half in proportion to the root of their persons, which keeps a
	// small group from vanishing beside a large one. Default "west_african" where
	// there is such a group, else every group weighs the same.
	Anchor string
	// MinPersons is the least number of persons of a group, default 20, and
	// MinSide that on each side of the balance (the anchor, the others
	// together), default 150: with fewer, the whitening fits the persons
	// instead of the population.
	MinPersons, MinSide int

	// small names groups that are compared and not learned from; see learnFromLarge.
	small map[string]bool
}

// DefaultAnchor is the population that stands before the cameras.
const DefaultAnchor = "west_african"

// Lambda is the share of the mean variance added to every variance before
// whitening; it keeps noise dimensions from being blown up (research: 0.5 and 2
// did equally well).
const Lambda = 0.5

func (o *Options) defaults(groups []Group) {
	if o.MinPersons <= 0 {
		o.MinPersons = models.MinGroupPersons
	}
	if o.MinSide <= 0 {
		o.MinSide = models.MinSidePersons
	}
	named := func(g Group) bool { return g.Name == DefaultAnchor }
	if o.Anchor == "" && slices.ContainsFunc(groups, named) {
		o.Anchor = DefaultAnchor
	}
}

// learnFromLarge sets the defaults for comparisons in spaces learned from others. Groups
// of fewer than MinPersons are left out of the learning: a calibration can't rest on
// them, but they can be measured.
func (o *Options) learnFromLarge(groups []Group) {
	o.defaults(groups)
	o.small = map[string]bool{}
	for _, g := range groups {
		if len(personsOf(g)) < o.MinPersons {
			o.small[g.Name] = true
		}
	}
}

// weights gives each group's share of the cohort.
func (o Options) weights(groups []Group) []float64 {
	w := make([]float64, len(groups))
	root := func(g Group) float64 {
		if o.small[g.Name] {
			return 0
		}
		return math.Sqrt(float64(len(personsOf(g))))
	}
	others := 0.0
	for _, g := range groups {
		if g.Name != o.Anchor {
			others += root(g)
		}
	}
	for i, g := range groups {
		switch {
		case o.small[g.Name]:
		case o.Anchor == "":
			w[i] = 1 / float64(len(groups)-len(o.small))
		case g.Name == o.Anchor:
			w[i] = 0.5
		default:
			w[i] = 0.5 * root(g) / others
		}
	}
	return w
}

// check refuses a cohort that a calibration cannot rest on.
func (in Input) check(o Options) (dim int, err error) {
	if in.Model == "" {
		return 0, errors.New("the templates name no model")
	}
	var persons []Count
	for _, g := range in.Groups {
		if !o.small[g.Name] {
			persons = append(persons, Count{Group: g.Name, Persons: len(personsOf(g))})
		}
	}
	if err := o.balanced(persons, " with a template"); err != nil {
		return 0, err
	}
	for _, g := range in.Groups {
		for _, s := range g.Samples {
			dim = cmp.Or(dim, len(s.Template))
			for _, t := range append([][]float32{s.Template, s.probe()}, s.Degraded...) {
				if len(t) != dim || dim < 2 {
					return 0, fmt.Errorf("group %s holds templates of %d and %d values", g.Name, dim, len(t))
				}
			}
		}
	}
	return dim, in.checkParts(dim)
}

// Count is how many persons a group has, and what their photos can tell.
type Count struct {
	Group   string
	Persons int
	// Several counts the persons with two photos or more, Mated and Impostor the pairs of
	// photos of one person and of two.
	Several, Mated, Impostor int
}

// Balanced refuses groups that are too few or too small for a calibration, so that
// nobody waits for their templates. Fit may still refuse: photos without a face count
// here.
func (o Options) Balanced(persons []Count) error {
	groups := make([]Group, len(persons))
	for i, c := range persons {
		groups[i].Name = c.Group
	}
	o.defaults(groups)
	if err := o.balanced(persons, ""); err != nil {
		return err
	}
	return enough(persons, o.Anchor)
}

// enough refuses groups whose photos make too few pairs: of strangers in the anchor
// group, or without one in any, and of mates in all together.
func enough(groups []Count, anchor string) error {
	var all, most Count
	for _, g := range groups {
		all.Several, all.Mated = all.Several+g.Several, all.Mated+g.Mated
		if (anchor == "" || g.Group == anchor) && g.Impostor >= most.Impostor {
			most = g
		}
	}
	switch {
	case most.Impostor < minFMRPairs:
		return fmt.Errorf("unbalanced cohort: the false match rates need %d impostor pairs within one group, which 450 persons make; %s has %d", minFMRPairs, most.Group, most.Impostor)
	case all.Mated < models.MinMatedPairs:
		return fmt.Errorf("unbalanced cohort: %d mated pairs, at least %d needed", all.Mated, models.MinMatedPairs)
	case all.Several < models.MinGroupPersons:
		return fmt.Errorf("unbalanced cohort: the %d mated pairs come from %d of the persons, two photos of at least %d needed", all.Mated, all.Several, models.MinGroupPersons)
	}
	return nil
}

// counts are those of the groups' templates.
func (in Input) counts() []Count {
	out := make([]Count, len(in.Groups))
	for i, g := range in.Groups {
		pairs := countPairs(g, in.Excluded)
		out[i] = Count{Group: g.Name, Mated: pairs[0], Impostor: pairs[1]}
		for _, n := range personsOf(g) {
			out[i].Persons++
			out[i].Several += min(n-1, 1)
		}
	}
	return out
}

func (o Options) balanced(persons []Count, with string) error {
	isUngrouped := len(persons) == 1 && persons[0].Group == models.Ungrouped
	if len(persons) < 2 && !isUngrouped {
		return fmt.Errorf("unbalanced cohort: groups of %d persons or more%s: %d, at least 2 needed", o.MinPersons, with, len(persons))
	}
	anchor, others := 0, 0
	for _, g := range persons {
		if g.Persons < o.MinPersons {
			return fmt.Errorf("unbalanced cohort: group %s has %d persons%s, at least %d needed", g.Group, g.Persons, with, o.MinPersons)
		}
		if g.Group == o.Anchor {
			anchor += g.Persons
		} else {
			others += g.Persons
		}
	}
	if o.Anchor != "" && (anchor < o.MinSide || others < o.MinSide) {
		return fmt.Errorf("unbalanced cohort: %d persons in group %s and %d in the others, at least %d needed on each side", anchor, o.Anchor, others, o.MinSide)
	}
	if anchor+others < 2*o.MinSide {
		return fmt.Errorf("unbalanced cohort: %d persons, at least %d needed", anchor+others, 2*o.MinSide)
	}
	return nil
}

// personsOf counts the samples of every person.
func personsOf(g Group) map[string]int {
	out := map[string]int{}
	for _, s := range g.Samples {
		out[s.Person]++
	}
	return out
}
