package mrz

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
)

func TestLinesAsReadersDeliverThem(t *testing.T) {
	replace := func(old, with string) func(string) string {
		return func(s string) string { return strings.ReplaceAll(s, old, with) }
	}
	trim := func(s string) string { return strings.TrimRight(s, "<") }
	for _, zone := range [][]string{td3, td2, td1, mrva, mrvb, long1, frenchID} {
		want, err := ParseAt(zone, 2026)
		if err != nil {
			t.Fatal(err)
		}
		name := layoutOf(want.Format).name.line
		short := append([]string(nil), zone...)
		short[name] = strings.TrimSuffix(short[name], "<")
		for form, lines := range map[string][]string{
			"one string":                   {strings.Join(zone, "")},
			"one string with spaces":       {strings.Join(zone, " ")},
			"one string in lower case":     {strings.ToLower(strings.Join(zone, ""))},
			"framed by control characters": {"\ufeff\x02" + strings.Join(zone, "\r") + "\x03\r\n"},
			"« for a filler":               watchlist.Map(zone, replace("<", "«")),
			"« for two fillers":            watchlist.Map(zone, replace("<<", "«")),
			"one string with « for two":    {strings.Join(watchlist.Map(zone, replace("<<", "«")), "")},
			"one filler short":             short,
			"one string, one filler short": {strings.Join(short, "")},
			"no trailing fillers":          watchlist.Map(zone, trim),
			"broken in the wrong place":    {zone[0][:20], zone[0][20:] + strings.Join(zone[1:], "")},
		} {
			got, err := ParseAt(lines, 2026)
			if diff := cmp.Diff(want, got); err != nil || diff != "" {
				t.Errorf("%s, %s: %v\n%s", want.Format, form, err, diff)
			}
		}
	}
}

func TestShortLinesAreNotMisread(t *testing.T) {
	want, err := ParseAt(td3, 2026)
	if err != nil {
		t.Fatal(err)
	}
	for form, lines := range map[string][]string{
		"spaces for the name's fillers":        {"P<UTO ERIKSSON  ANNA MARIA", td3[1]},
		"spaces for all of the line's fillers": {strings.ReplaceAll(td3[0], "<", " "), td3[1]},
		"a filler lost before the last digits": {td3[0], strings.Replace(td3[1], "<<", "<", 1)},
		"72 characters of a passport":          {td3[0][:28] + td3[1]},
	} {
		got, err := ParseAt(lines, 2026)
		if diff := cmp.Diff(want, got); err != nil || diff != "" {
			t.Errorf("%s: %v\n%s", form, err, diff)
		}
	}
	misread := with(td3, 1, 5, "O")
	for _, lines := range [][]string{{strings.Join(misread, "")}, {misread[0][:30], misread[1]}} {
		if d, err := ParseAt(lines, 2026); err != nil || d.Format != TD3 || statuses(d)[FieldNumber] != StatusWrong {
			t.Errorf("%q: the wrong check digit is not named: %+v, %v", lines, d.Checks, err)
		}
	}
	lostDigit := td3[1][:3] + td3[1][4:]
	// This number has lost a character, and its check digits hold with a filler or a K before it.
	lostLetter := "P<SENSAGNA<<AWA<<<<<<<<<<<<<<<<<<<<<<<<<<<<<" + "A11957146SEN8205177F3108088<<<<<<<<<<<<<<00"
	fullName := "P<SENCOULIBALY<OUEDRAOGO<<ABDOULAYE<MAMA<MAK" + lostLetter[44:]
	for _, lines := range [][]string{
		{td3[0], lostDigit}, {td3[0] + lostDigit}, {mrva[0], mrva[1][1:]}, {td3[1] + td3[0]}, {lostLetter}, {fullName},
	} {
		if d, err := ParseAt(lines, 2026); err == nil {
			t.Errorf("%q reads as %+v", lines, d)
		}
	}
}
