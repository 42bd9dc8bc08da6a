package names

import (
	_ "embed"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
)

// relativesTSV lists abbreviations, familiar forms and cognates; its head says how it is laid out.
//
//go:embed relatives.tsv
var relativesTSV string

// relation is how two related words are scored.
type relation struct {
	score float64
	rule  Rule
}

// relations are the kinds of rows of relatives.tsv.
var relations = map[string]relation{
	"abbreviation": {0.93, RuleShort},
	"familiar":     {0.84, RuleShort},
	"cognate":      {0.88, RuleSkeleton},
}

// soundsLikeFamily is the relation of a word in no family to the family that has a spelling of its sound.
var soundsLikeFamily = relation{0.92, RuleSound}

// relatives is relatives.tsv. Its rows are numbered downwards from the largest uint16, so that they
// share the keys of an index with the families, which are numbered upwards.
type relatives struct {
	byNumber map[uint16]relation
	byText   map[string][]uint16
	byFamily map[uint16][]uint16
}

// shippedRelatives reads the embedded rows once.
var shippedRelatives = sync.OnceValue(func() *relatives {
	r, err := parseRelatives(relativesTSV, Shipped())
	if err != nil {
		// The rows are part of the program; a test reads them.
		panic("names: the embedded table of relatives is broken: " + err.Error())
	}
	return r
})

func parseRelatives(tsv string, table *Table) (*relatives, error) {
	r := &relatives{byNumber: map[uint16]relation{}, byText: map[string][]uint16{}, byFamily: map[uint16][]uint16{}}
	for i, line := range strings.Split(tsv, "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		kind, list, _ := strings.Cut(line, "\t")
		number := uint16(math.MaxUint16 - len(r.byNumber))
		if r.byNumber[number] = relations[kind]; r.byNumber[number].score == 0 {
			return nil, fmt.Errorf("line %d: unknown relation", i+1)
		}
		for w := range strings.SplitSeq(list, ",") {
			first, whole := strings.CutSuffix(w, "*")
			if !whole {
				r.byText[Fold(w)] = append(r.byText[Fold(w)], number)
				continue
			}
			at := slices.IndexFunc(table.families, func(f *Family) bool { return f.Kind == "given" && f.Forms[0] == first })
			if at < 0 {
				return nil, fmt.Errorf("line %d: a word with a star begins no family of given names", i+1)
			}
			family := table.families[at].Number
			r.byFamily[family] = append(r.byFamily[family], number)
		}
	}
	return r, nil
}

// rowsOf lists the rows that hold a word, by itself or by one of the given families.
func (r *relatives) rowsOf(w Raw, families []uint16) (rows []uint16) {
	if !w.Consonantal && !w.Syllabic {
		rows = append(rows, r.byText[w.Text]...)
	}
	for _, f := range families {
		rows = append(rows, r.byFamily[f]...)
	}
	return rows
}

// bestRelation gives the closest relation of two words that share no family, or one of score 0.
func bestRelation(a, b *Token) (best relation) {
	for _, p := range [2][2]*Token{{a, b}, {b, a}} {
		for _, n := range p[0].Related {
			if !slices.Contains(p[1].Related, n) && !slices.Contains(p[1].Families, n) {
				continue
			}
			r, isRow := shippedRelatives().byNumber[n]
			if !isRow {
				r = soundsLikeFamily
			}
			if r.score > best.score {
				best = r
			}
		}
	}
	return best
}

// minFamilySound is the length from which a sound leads to a family; shorter ones agree by chance.
const minFamilySound = 4

// familySounds gives the sounds by which a word leads to a family. Words in Arabic script have none, since
// their vowels are not known.
func familySounds(r Raw) []string {
	if r.Consonantal || r.Syllabic {
		return nil
	}
	return slices.DeleteFunc(soundsOf(r.Rich, false), func(s string) bool { return len(s) < minFamilySound })
}

// lookupBySound lists, for a word that is in no family, the families with a spelling of the same sound.
func (t *Table) lookupBySound(r Raw) (families []uint16) {
	if len(t.lookup(r)) > 0 {
		return nil
	}
	for _, s := range familySounds(r) {
		families = append(families, t.bySound[s]...)
	}
	slices.Sort(families)
	return slices.Compact(families)
}
