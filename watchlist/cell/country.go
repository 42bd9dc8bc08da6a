package cell

import (
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/country"
)

// ErrCountry is the error for a text that names no country.
var ErrCountry = &Error{"country_unknown", "this is not known as a country: write its name, or its ISO 3166-1 code such as SEN"}

// CodeCountryAmbiguous is the code of the error for a text that may mean several countries. Its detail lists them.
const CodeCountryAmbiguous = "country_ambiguous"

var (
	countrySeparator = lazyregexp.New(`(?i)[/,;|+&\n]|\s(et|and|e|ou|or|-)\s`)
	// countryTitle matches the words around a country's name that do not tell countries apart.
	countryTitle = lazyregexp.New(`^(de )?(nationalite |nacionalidade )|^(the|la|le|l) | (citizenship|nationality)$|` +
		`^(the )?((islamic|federal) )?(republi(que|c|ca)|rep|royaume|kingdom|reino|etat|state)( (islami(que|ca)|federale?))? ` +
		`(of( the)?|du|de( l| la)?|d|da|do) `)
)

// Countries reads one country or several: codes of two or three letters, names and demonyms.
func Countries(text string) ([]watchlist.Country, *Error) {
	if Empty(text) {
		return nil, nil
	}
	if found, err := readCountry(text); err != ErrCountry {
		return found, err
	}
	var all []watchlist.Country
	for _, part := range countrySeparator.Split(text, watchlist.MaxCountries+1) {
		if Empty(strings.TrimSpace(part)) {
			continue
		}
		found, err := readCountry(part)
		if err == ErrCountry {
			found, err = readCountryList(part)
		}
		if err != nil {
			return nil, err
		}
		all = watchlist.AppendMissing(all, found...)
	}
	return all, nil
}

// Country reads a single country, or "" for an empty text.
func Country(text string) (watchlist.Country, *Error) {
	all, err := Countries(text)
	switch {
	case len(all) > 1:
		return "", &Error{"country_several", "several countries stand where one is expected: keep one"}
	case len(all) == 0:
		return "", err
	}
	return all[0], nil
}

func readCountry(text string) ([]watchlist.Country, *Error) {
	name := key(text)
	names := countryNames()
	bare := countryTitle.ReplaceAllString(name, "")
	for _, k := range []string{name, bare, stemDemonym(bare)} {
		switch found := names[k]; {
		case len(found) == 1:
			return found, nil
		case len(found) > 1:
			codes := watchlist.Map(found, func(c watchlist.Country) string { return string(c) })
			return nil, &Error{CodeCountryAmbiguous, "this may mean " + strings.Join(codes, " or ") + ": write the code that is meant"}
		}
	}
	code := watchlist.Country(strings.ToUpper(name))
	if region, err := language.ParseRegion(name); err == nil && len(name) == 2 && region.IsCountry() {
		code = watchlist.Country(region.ISO3())
	}
	if !country.Assigned(code) {
		return nil, ErrCountry
	}
	return []watchlist.Country{code}, nil
}

// readCountryList reads "SEN GMB", "sénégalo-gambienne" and "Sénégal (SEN)".
func readCountryList(text string) ([]watchlist.Country, *Error) {
	if name, code, ok := strings.Cut(text, "("); ok {
		first, _ := readCountry(name)
		if second, _ := readCountry(code); first != nil && slices.Equal(first, second) {
			return first, nil
		}
		return nil, ErrCountry
	}
	words := Words(text)
	if len(words) == 0 {
		return nil, ErrCountry
	}
	if first, ok := combiningForms[words[0]]; ok && len(words) > 1 {
		rest, err := readCountry(strings.Join(words[1:], " "))
		return append([]watchlist.Country{first}, rest...), err
	}
	var all []watchlist.Country
	for _, word := range words {
		if len(word) > 3 || !isCapitals(text) && len(word) != 3 {
			return nil, ErrCountry
		}
		found, err := readCountry(word)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// stemDemonym drops the endings of gender and number. The mark at its end keeps stems apart from the names of countries.
func stemDemonym(word string) string {
	stem := strings.TrimRight(word, "aeosة")
	if strings.HasSuffix(stem, "nn") {
		stem = stem[:len(stem)-1]
	}
	return stem + "~"
}

// countryNames maps the key of each name, and the stem of each demonym, to the countries that it may mean. The names
// come from Unicode CLDR.
var countryNames = sync.OnceValue(func() map[string][]watchlist.Country {
	names := map[string][]watchlist.Country{}
	for _, region := range language.Supported.Regions() {
		if !region.IsCountry() || region.Canonicalize() != region || !country.Assigned(watchlist.Country(region.ISO3())) {
			continue
		}
		// Most English demonyms follow from the name: Georgian, Kuwaiti. A Dominican may be of two countries.
		if name := key(display.English.Regions().Name(region)); name != "" && name != "dominica" {
			ending := "i"
			if strings.HasSuffix(name, "a") {
				ending = "n"
			}
			names[stemDemonym(name+ending)] = []watchlist.Country{watchlist.Country(region.ISO3())}
		}
		for _, in := range []*display.Dictionary{
			display.French, display.English, display.Portuguese, display.EuropeanPortuguese,
			display.Arabic, display.Spanish,
		} {
			if name := key(in.Regions().Name(region)); name != "" {
				names[name] = []watchlist.Country{watchlist.Country(region.ISO3())}
			}
		}
	}
	for table, toKey := range map[*string]func(string) string{&otherCountryNames: strings.Clone, &demonyms: stemDemonym} {
		for line := range strings.Lines(strings.TrimSpace(*table)) {
			codes, phrases, _ := strings.Cut(line, ":")
			var meant []watchlist.Country
			for code := range strings.FieldsSeq(codes) {
				meant = append(meant, watchlist.Country(code))
			}
			for phrase := range makeSet(phrases) {
				names[toKey(phrase)] = meant
			}
		}
	}
	return names
})

// CountryCode is Country for a flag or a field of JSON. There, a code of ICAO Doc 9303 always means what that standard says.
func CountryCode(text string) (watchlist.Country, *Error) {
	if code := watchlist.Country(strings.ToUpper(text)); country.Assigned(code) {
		return code, nil
	}
	return Country(text)
}

// NameCountry returns a country's name in "fr", "en" or "pt". It returns the code if there is no name that Country reads as that code.
func NameCountry(code watchlist.Country, in string) string {
	dictionary := map[string]*display.Dictionary{"fr": display.French, "en": display.English, "pt": display.EuropeanPortuguese}[in]
	if region, err := language.ParseRegion(string(code)); err == nil && dictionary != nil {
		name := dictionary.Regions().Name(region)
		if slices.Equal(countryNames()[key(name)], []watchlist.Country{code}) {
			return name
		}
	}
	return string(code)
}
