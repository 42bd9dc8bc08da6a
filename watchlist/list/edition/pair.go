package edition

import (
	"slices"
	"strings"

	"vigie/watchlist"
)

// rule pairs a line and an entry that have a key in common and fit, if neither fits another.
type rule struct {
	keys func(*person) []string
	fits func(line, entry *person) bool
	// isExact tells that the key holds all that is known, so that persons who share it can be paired in their order.
	isExact bool
}

// maxPerKey is the most entries of one key that a line is compared with. A key of more singles nobody out, and the limit keeps
// the work linear.
const maxPerKey = 32

func keyIf(ok bool, parts ...string) []string {
	if !ok {
		return nil
	}
	return []string{strings.Join(parts, "|")}
}

func keyByNameAndBirth(p *person) []string { return keyIf(p.name != "", p.name, p.birth) }

// sureRules hold among all of an owner's entries.
var sureRules = []rule{
	{
		keys: func(p *person) []string {
			return keyIf(p.name != "", p.name, p.birth, p.reference, p.father, p.mother, strings.Join(p.documents, " "))
		},
		isExact: true,
	},
	{
		keys: func(p *person) []string { return p.documents },
		fits: func(l, e *person) bool {
			return l.name == "" || e.name == "" || haveNearNames(l.name, e.name) || shareBirth(l, e)
		},
	},
	{
		keys: func(p *person) []string { return keyIf(true, p.name, p.birth, p.reference) },
		fits: func(l, e *person) bool { return shareCase(l, e) && (l.name != "" || !differInPapers(l, e)) },
	},
	{
		keys: keyByNameAndBirth,
		fits: func(l, e *person) bool { return l.hasBirthday() && !differInPapers(l, e) && !differInParents(l, e) },
	},
}

// correctionRules hold between two editions of one list, where a person who is left over in both was most likely corrected.
var correctionRules = []rule{
	{
		keys: keyByNameAndBirth,
		fits: func(l, e *person) bool {
			return l.hasBirthday() || !differInPapers(l, e) && !differInParents(l, e) && (l.birth != "" || !l.ownCase)
		},
	},
	{
		keys: func(p *person) []string { return keyIf(p.ownCase, p.reference) },
		fits: func(l, e *person) bool {
			// Twins share case, birthday and parents, so these never stand in for the name.
			isCorrected := haveNearNames(l.name, e.name) && haveNearBirths(l.birth, e.birth)
			hasNewBirth := l.name == e.name && !differInPapers(l, e) && !differInParents(l, e)
			return shareDocument(l, e) || isCorrected || hasNewBirth
		},
	},
	{
		keys: func(p *person) []string {
			return append(keyIf(p.name != "", p.name), keyIf(p.hasBirthday(), p.birth)...)
		},
		fits: func(l, e *person) bool {
			return (!l.ownCase || shareCase(l, e)) && haveNearNames(l.name, e.name) && haveNearBirths(l.birth, e.birth) &&
				!differInPapers(l, e) && !differInParents(l, e)
		},
	},
}

// withinCase returns rules that pair a line only with an entry of its own case.
func withinCase(rules []rule) (narrowed []rule) {
	for _, r := range rules {
		listKeys := r.keys
		r.keys = func(p *person) (keys []string) {
			return watchlist.FlatMap(listKeys(p), func(key string) []string { return keyIf(p.ownCase, key, p.reference) })
		}
		narrowed = append(narrowed, r)
	}
	return narrowed
}

// pair applies rules, one after the other, to the lines and entries that have no partner yet.
func pair(lines, entries []*person, rules []rule) {
	for _, r := range rules {
		single := watchlist.Filter(entries, isSingle)
		byKey := make(map[string][]*person, len(single))
		for _, e := range single {
			for _, key := range r.keys(e) {
				byKey[key] = append(byKey[key], e)
			}
		}
		if len(byKey) > 0 {
			r.apply(watchlist.Filter(lines, isSingle), byKey)
		}
	}
}

func (r rule) apply(lines []*person, byKey map[string][]*person) {
	choices, suitors := map[*person][]*person{}, map[*person]int{}
	for _, l := range lines {
		for _, key := range r.keys(l) {
			switch entries := byKey[key]; {
			case r.isExact && len(entries) > 0:
				l.partner, entries[0].partner, byKey[key] = entries[0], l, entries[1:]
			case len(entries) <= maxPerKey:
				for _, e := range entries {
					if r.fits(l, e) && !slices.Contains(choices[l], e) {
						choices[l] = append(choices[l], e)
						suitors[e]++
					}
				}
			}
		}
	}
	for _, l := range lines {
		entries := choices[l]
		// The parts of a merged entry are one choice, which has room for as many lines as it has parts.
		isAmbiguous := slices.ContainsFunc(entries, func(e *person) bool {
			return e.entry.ID != entries[0].entry.ID || suitors[e] > len(entries)
		})
		if at := slices.IndexFunc(entries, isSingle); at >= 0 && !isAmbiguous {
			l.partner, entries[at].partner = entries[at], l
		}
	}
}

func isSingle(p *person) bool { return p.partner == nil }
