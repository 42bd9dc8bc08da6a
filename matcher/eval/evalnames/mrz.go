package evalnames

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"vigie/index/name"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
	"vigie/watchlist/names"
)

// setZone begins the names of the machine-readable sets.
const setZone = "machine-readable zone, "

// The shares of the zones that are made difficult, each drawn by itself: a name with
// so many given names that it may not fit the field; surname and given names
// swapped; and, of the people who have an Arabic form of every part, a name printed
// from Arabic script by ICAO's table, which few states do.
const (
	zoneLong    = 1.0 / 3
	zoneSwapped = 1.0 / 4
	zoneArabic  = 1.0 / 2
)

// zoneKind is what was done to a zone.
type zoneKind struct {
	errors                  int
	truncated, swap, arabic bool
}

// zoneQuery is one zone as a node gets it, and the entry that it belongs to.
type zoneQuery struct {
	zoneKind
	lines []string
	id    string
}

// zonePerson is a listed person with the parts that a document prints.
type zonePerson struct {
	id, listed, surname, given string
	// arabicSurname and arabicGiven are the same in Arabic script, "" without one.
	arabicSurname, arabicGiven string
	long                       bool
}

// zonePeople draws people who are listed under one orthography of the region, each
// as likely as another. A third of them has so many given names that a zone cuts the
// name. No two have the same name.
func (r region) zonePeople(rng *rand.Rand, n int) []zonePerson {
	given, surname := r.keys("given"), r.keys("surname")
	seen := map[string]bool{}
	var out []zonePerson
	for len(out) < n {
		p := zonePerson{id: fmt.Sprintf("z%d", len(out)), long: rng.Float64() < zoneLong}
		orthography := orthographies[rng.IntN(len(orthographies)-1)] // Arabic, the last, is printed
		count := 1 + rng.IntN(2)
		if p.long {
			count = 4 + rng.IntN(3)
		}
		family := surname[rng.IntN(len(surname))]
		p.surname = r.spell(rng, "surname", family, orthography)
		forms, arabic := []string{}, []string{}
		for range count {
			g := given[rng.IntN(len(given))]
			forms = append(forms, r.spell(rng, "given", g, orthography))
			if ar := r["given"][g]["ar"]; len(ar) > 0 {
				arabic = append(arabic, ar[0])
			}
		}
		p.given = strings.Join(forms, " ")
		if s := r["surname"][family]["ar"]; len(s) > 0 && len(arabic) == count {
			p.arabicSurname, p.arabicGiven = s[0], strings.Join(arabic, " ")
		}
		p.listed = p.given + " " + p.surname
		if folded := names.Fold(p.listed); !seen[folded] {
			seen[folded] = true
			out = append(out, p)
		}
	}
	return out
}

// misread is what an optical reader makes of a character of a name: a table of this
// benchmark's own, wider than the one that package mrz repairs by.
var misread = map[byte]string{
	'A': "4R", 'B': "8R", 'C': "G<", 'D': "0O", 'E': "FB", 'F': "PE", 'G': "6C", 'H': "NM", 'I': "1L", 'J': "I", 'K': "X<", 'L': "I1", 'M': "NH",
	'N': "MH", 'O': "0Q", 'P': "FR", 'Q': "O0", 'R': "PB", 'S': "58", 'T': "7Y", 'U': "VO", 'V': "UY", 'W': "VM", 'X': "K", 'Y': "VT", 'Z': "2", '<': "KLC",
}

// zone prints a person's document and misreads characters of the printed name, the
// fillers in it among them.
func (p *zonePerson) zone(rng *rand.Rand, errors int) (zoneQuery, error) {
	q := zoneQuery{id: p.id, zoneKind: zoneKind{errors: errors}}
	surname, given := p.surname, p.given
	if q.arabic = p.arabicSurname != "" && rng.Float64() < zoneArabic; q.arabic {
		surname, given = p.arabicSurname, p.arabicGiven
	}
	if q.swap = rng.Float64() < zoneSwapped; q.swap {
		surname, given = given, surname
	}
	format := []mrz.Format{mrz.TD3, mrz.TD2, mrz.TD1}[rng.IntN(3)]
	code := map[mrz.Format]string{mrz.TD3: "P", mrz.TD2: "I", mrz.TD1: "I"}[format]
	lines, err := mrz.Compose(format, mrz.Fields{
		Code: code, Issuer: "SEN", Nationality: "SEN", Surname: surname, Given: given, Number: "A0158826", Birth: "840517", Expiry: "310808", Sex: "M",
	})
	if err != nil {
		return q, fmt.Errorf("compose a zone: %w", err)
	}
	line, from, width := 0, 5, len(lines[0])-5
	if format == mrz.TD1 {
		line, from, width = 2, 0, 30
	}
	printed := min(len(mrz.NameField(surname, given)), width)
	q.truncated = len(mrz.NameField(surname, given)) > width
	b := []byte(lines[line])
	for _, at := range rng.Perm(printed)[:min(errors, printed)] {
		if to := misread[b[from+at]]; to != "" {
			b[from+at] = to[rng.IntN(len(to))]
		}
	}
	lines[line] = string(b)
	q.lines = lines
	return q, nil
}

// zoneSet reads zones as a node does and searches for what they say, among ListSize
// names: no error, one and two errors of the reader.
func (b *bench) zoneSet(ctx context.Context) error {
	r, err := b.Data.region()
	if err != nil {
		return err
	}
	rng := b.rng(6)
	people := r.zonePeople(rng, b.BenchOptions.Typos)
	entries, err := b.regionList(nil)
	if err != nil {
		return err
	}
	taken := watchlist.NewSetBy(people, func(p zonePerson) string { return names.Fold(p.listed) })
	// A namesake of a person who is asked for would be a right answer that counts as
	// wrong.
	entries = slices.DeleteFunc(entries, func(e *watchlist.Entry) bool { return len(e.Names) == 1 && taken[names.Fold(e.Names[0].Full)] })
	entries = entries[:max(0, min(len(entries), b.BenchOptions.ListSize-len(people)))]
	for _, p := range people {
		entries = append(entries, entry(p.id, p.listed))
	}
	x, err := indexed(names.NewToken, entries)
	if err != nil {
		return err
	}
	defer func() { _ = x.Close() }()
	for errors := range 3 {
		queries, err := watchlist.TryMap(people, func(p zonePerson) (zoneQuery, error) { return p.zone(rng, errors) })
		if err != nil {
			return err
		}
		out, err := askZones(ctx, x, queries)
		if err != nil {
			return err
		}
		b.keepZones(errors, queries, out)
	}
	return nil
}

// askZones reads and searches one zone after another.
func askZones(ctx context.Context, x *name.Index, queries []zoneQuery) ([]outcome, error) {
	list := watchlist.Map(queries, func(q zoneQuery) asked { return asked{strings.Join(q.lines, "\n"), q.id, q.id} })
	return ask(ctx, func(ctx context.Context, zone string) ([]Found, error) {
		d, err := mrz.ParseAt(strings.Split(zone, "\n"), 2026)
		if err != nil {
			return nil, err
		}
		return search(ctx, x, d.Names()...)
	}, list, func(int, int) {})
}

// zoneErrors names a number of reading errors.
func zoneErrors(n int) string {
	return setZone + []string{"no reading error", "one reading error", "two reading errors"}[n]
}

// keepZones keeps the recall of all zones with so many errors, and of each kind of
// difficulty alone.
func (b *bench) keepZones(errors int, queries []zoneQuery, out []outcome) {
	for _, part := range []struct {
		name string
		in   func(zoneKind) bool
	}{
		{"", func(zoneKind) bool { return true }},
		{": whole name, in order, Latin", func(k zoneKind) bool { return !k.truncated && !k.swap && !k.arabic }},
		{": cut off", func(k zoneKind) bool { return k.truncated && !k.arabic }},
		{": swapped", func(k zoneKind) bool { return k.swap && !k.arabic }},
		{": from Arabic script", func(k zoneKind) bool { return k.arabic }},
	} {
		var list []outcome
		for i, q := range queries {
			if part.in(q.zoneKind) {
				list = append(list, out[i])
			}
		}
		b.Recalls = append(b.Recalls, recallOf(zoneErrors(errors)+part.name, list, b.Threshold, b.Bench.Seed))
	}
}
