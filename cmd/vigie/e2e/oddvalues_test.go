//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/watchlist/mrz"
)

// oddOffice sends one value through one surface. Each trial has a person of its own, who is listed if the surface searches.
type oddOffice struct {
	*listOffice
	persons int
}

// oddSurface is a way by which a value reaches a node.
type oddSurface struct {
	name string
	// canCarry matches the values that the surface's format can hold, or is nil for all.
	canCarry *regexp.Regexp
	// isCorrectable tells that a person reads the refusal of a value, and can correct it.
	isCorrectable bool
	// send returns what became of the value, or refused.
	send func(o *oddOffice, value string) string
}

const refused = "refused"

var (
	isoDay     = regexp.MustCompile(`^\d{4}-\d\d-\d\d$`)
	oddPurpose = []string{"--purpose", "test", "--reason", "odd values"}
)

// makeName returns a surname and a given name that are like no earlier ones.
func (o *oddOffice) makeName() (surname, given string) {
	o.persons++
	syllables := strings.Fields("bok zim dral fup kesh wog plin tux gav mour")
	word := func(n int) string {
		return strings.ToUpper(syllables[n%10] + "a" + syllables[n/10%10] + "o" + syllables[(n/100+n)%10])
	}
	return word(o.persons * 7), word(o.persons*13 + 5)
}

// try runs a command, and reports whether it succeeded.
func (o *oddOffice) try(args ...string) (out string, ok bool) {
	code, out, _ := o.run(o.t.Context(), "", args...)
	return out, code == exitOK
}

func (o *oddOffice) write(content string) string {
	return writeFile(o.test, filepath.Join(o.test.TempDir(), "list"), []byte(content))
}

var oddCase = map[string]string{
	"category": "smuggler", "action": "locate", "legal_basis": "warrant", "offence": "smuggling", "case_reference": "K-1",
	"expires_at": time.Now().AddDate(2, 0, 0).Format(time.DateOnly),
}

// add lists a person by flags, and returns the entry, or nil if that is refused.
func (o *oddOffice) add(name string, flags ...string) *client.Entry {
	if !slices.Contains(flags, "--until") {
		flags = append(flags, "--until", oddCase["expires_at"])
	}
	o.try(append([]string{
		"entry", "add", "--name", name, "--category", "smuggler", "--action", "locate", "--legal-basis", "w", "--offence", "smuggling",
		"--case", "K-1",
	}, flags...)...)
	return o.findEntry(name)
}

// importFile imports a file with one person, and returns the entry, or nil if that is refused.
func (o *oddOffice) importFile(name, content string) *client.Entry {
	args := []string{"import", "file", o.write(content)}
	for field, value := range oddCase {
		args = append(args, "--set", field+"="+value)
	}
	o.try(args...)
	return o.findEntry(name)
}

func (o *oddOffice) importCell(header, value string) *client.Entry {
	surname, given := o.makeName()
	return o.importFile(given+" "+surname, fmt.Sprintf("Nom;Prénom;%s\n%s;%s;%s\n", header, surname, given, value))
}

// post lists a person through the API, and returns the entry, or nil if that is refused.
func (o *oddOffice) post(change func(*client.EntryInput)) *client.Entry {
	surname, given := o.makeName()
	in := plainEntry()
	in.Names[0].Full = given + " " + surname
	change(&in)
	call(o.test, o.nodes, 0, "POST", "/v1/entries", mustJSON(o.test, in))
	return o.findEntry(in.Names[0].Full)
}

func (o *oddOffice) findEntry(name string) *client.Entry {
	var page client.EntryList
	call(o.test, o.nodes, 0, "GET", "/v1/entries?limit=500", nil).decode(o.test, &page)
	for _, item := range page.Items {
		if item.Names[0].Full == name {
			var e client.Entry
			call(o.test, o.nodes, 0, "GET", "/v1/entries/"+item.Id, nil).decode(o.test, &e)
			return &e
		}
	}
	return nil
}

const (
	trueBirth = "1984-03-12"
	// A birth that is not refused has let the listed man pass, or has kept him from passing.
	passed, notPassed = "passed", "not passed"
)

func describeOutcome(outcome string) string {
	if outcome == "none" {
		return passed
	}
	return notPassed
}

// searchBirth lists a person with trueBirth, and has him travel with another.
func searchBirth(search func(o *oddOffice, surname, given, birth string) string) func(*oddOffice, string) string {
	return func(o *oddOffice, birth string) string {
		surname, given := o.makeName()
		if o.add(given+" "+surname, "--birth", trueBirth) == nil {
			o.t.Fatal("the person was not listed")
		}
		return search(o, surname, given, birth)
	}
}

// listBirth lists a person with some birth, and has him travel with trueBirth.
func listBirth(list func(o *oddOffice, birth string) *client.Entry) func(*oddOffice, string) string {
	return func(o *oddOffice, birth string) string {
		e := list(o, birth)
		if e == nil {
			return refused
		}
		return o.searchByCommand("name", e.Names[0].Full, "--birth", trueBirth)
	}
}

func (o *oddOffice) searchByCommand(args ...string) string {
	out, _ := o.try(slices.Concat([]string{"match"}, args, oddPurpose, []string{"--json"})...)
	var lead client.Lead
	if json.Unmarshal([]byte(out), &lead) != nil || lead.Outcome == "" {
		return refused
	}
	return describeOutcome(string(lead.Outcome))
}

func (o *oddOffice) searchByAPI(req client.MatchRequest) string {
	req.Purpose, req.Reason = "test", "odd values"
	r := call(o.test, o.nodes, 0, "POST", "/v1/match", mustJSON(o.test, req))
	if r.status != http.StatusOK {
		return refused
	}
	var lead client.Lead
	r.decode(o.test, &lead)
	return describeOutcome(string(lead.Outcome))
}

func (o *oddOffice) screen(manifest string) string {
	out, _ := o.try(slices.Concat([]string{"match", "manifest", o.write(manifest), "--json"}, oddPurpose)...)
	var result client.ManifestResult
	if json.Unmarshal([]byte(out), &result) != nil || len(result.Travellers) == 0 {
		return refused
	}
	return describeOutcome(string(result.Travellers[0].Outcome))
}

func composeZone(t *testing.T, surname, given, birth string) []string {
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: surname, Given: given, Number: "A07712093",
		Birth: strings.ReplaceAll(birth, "-", "")[2:], Expiry: "350101", Sex: "M",
	})
	must(t, err)
	return lines
}

func listBirthSurfaces() []oddSurface {
	// An MRZ has two digits for the year, and means the latest year that ends in them.
	inZone := regexp.MustCompile(fmt.Sprintf(`^(19[6-9]\d|%d)-\d\d-\d\d$`, time.Now().Year()))
	return []oddSurface{
		{"a search's flag", nil, true, searchBirth(func(o *oddOffice, surname, given, birth string) string {
			return o.searchByCommand("name", given+" "+surname, "--birth", birth)
		})},
		{"the API's search, as the desk sends it", isoDay, true, searchBirth(func(o *oddOffice, surname, given, birth string) string {
			names := []client.ProbeName{{Full: given + " " + surname}}
			return o.searchByAPI(client.MatchRequest{Names: names, Birth: client.ProbeBirth{Date: birth}})
		})},
		{"an MRZ", inZone, false, searchBirth(func(o *oddOffice, surname, given, birth string) string {
			return o.searchByAPI(client.MatchRequest{Mrz: client.MrzInput{Lines: composeZone(o.test, surname, given, birth)}})
		})},
		{"a manifest's table", nil, false, searchBirth(func(o *oddOffice, surname, given, birth string) string {
			return o.screen(fmt.Sprintf("Nom;Prénom;Date de naissance\n%s;%s;%s\n", surname, given, birth))
		})},
		{"an MRZ in a manifest", inZone, false, searchBirth(func(o *oddOffice, surname, given, birth string) string {
			return o.screen("Nom;Prénom\n" + strings.Join(composeZone(o.test, surname, given, birth), ";") + "\n")
		})},
		{"PAXLST", isoDay, false, searchBirth(func(o *oddOffice, surname, given, birth string) string {
			const message = "UNH+1+PAXLST:D:05B:UN'NAD+FL+++%s:%s'DTM+329:%s'CNT+42:1'UNT+5+1'"
			return o.screen(fmt.Sprintf(message, surname, given, strings.ReplaceAll(birth, "-", "")))
		})},
		{"an entry's flag", nil, true, listBirth(func(o *oddOffice, birth string) *client.Entry {
			surname, given := o.makeName()
			return o.add(given+" "+surname, "--birth", birth)
		})},
		{"the API's entry", isoDay, true, listBirth(func(o *oddOffice, birth string) *client.Entry {
			return o.post(func(in *client.EntryInput) { in.Births = []client.Birth{{Date: birth}} })
		})},
		{"the console's form", nil, true, listBirth(func(o *oddOffice, birth string) *client.Entry {
			var read struct{ Values []client.ValueReading }
			body := mustJSON(o.test, map[string]any{"values": []client.TypedValue{{Kind: "birth", Text: birth}}})
			call(o.test, o.nodes, 0, "POST", "/v1/values/read", body).decode(o.test, &read)
			if read.Values[0].Problem.Code != "" {
				return nil
			}
			return o.post(func(in *client.EntryInput) { in.Births = []client.Birth{read.Values[0].Birth} })
		})},
		{"a list's table", nil, true, listBirth(func(o *oddOffice, birth string) *client.Entry {
			return o.importCell("Date de naissance", birth)
		})},
		{"a list's JSON line", nil, true, listBirth(func(o *oddOffice, birth string) *client.Entry {
			surname, given := o.makeName()
			name := given + " " + surname
			return o.importFile(name, fmt.Sprintf(`{"names":[{"full":%q}],"births":[{"date":%q}]}`, name, birth))
		})},
	}
}

// sendThroughAll sends each value through each surface that can carry it, and has judge say whether the result is right.
func (o *oddOffice) sendThroughAll(surfaces []oddSurface, values []string, judge func(s oddSurface, got string) bool) {
	for _, value := range values {
		for _, s := range surfaces {
			if s.canCarry != nil && !s.canCarry.MatchString(value) {
				continue
			}
			if got := s.send(o, value); !judge(s, got) {
				o.t.Errorf("%q through %s: %s", value, s.name, got)
			}
		}
	}
}

func expectEverywhere(want string) func(oddSurface, string) bool {
	return func(_ oddSurface, got string) bool { return got == want }
}

// TestE2EOddValuesGetOneJudgement sends each odd value through each surface.
func TestE2EOddValuesGetOneJudgement(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]func(*oddOffice){
		"births": sendOddBirths, "times": sendOddTimes, "empty cells": sendEmptyCells, "objects": sendOddObjects,
	} {
		t.Run(name, func(t *testing.T) { test(&oddOffice{listOffice: newListOffice(t)}) })
	}
}

func sendOddBirths(o *oddOffice) {
	now, surfaces := time.Now(), listBirthSurfaces()
	o.sendThroughAll(surfaces, []string{trueBirth, "1984-03-12 00:00:00", "1984-03-12T01:00:00Z"}, expectEverywhere(notPassed))
	o.sendThroughAll(surfaces, []string{"1961-07-23", "1970-01-01"}, expectEverywhere(passed))
	impossible := []string{
		"1900-01-01", "1899-12-30", "2064-05-02", "9999-12-31", "0001-01-01", now.Format(time.DateOnly),
		now.AddDate(0, 0, -3).Format(time.DateOnly), fmt.Sprint(now.Year(), "-12-31"),
	}
	o.sendThroughAll(surfaces, impossible, func(s oddSurface, got string) bool {
		return s.isCorrectable && got == refused || !s.isCorrectable && got == notPassed
	})
	// A list keeps both days of a shifted midnight, and a field for one birth refuses it.
	shifted := []string{"1984-03-11T23:00:00.000Z", "11 mars 1984 23:59:39", "1984-03-11T19:00:00-05:00", "30752,958333"}
	o.sendThroughAll(surfaces, shifted, func(s oddSurface, got string) bool { return got == notPassed || s.isCorrectable && got == refused })
}

func sendOddTimes(o *oddOffice) {
	describe := func(e *client.Entry) string {
		if e == nil {
			return refused
		}
		return e.ExpiresAt.UTC().Format(time.TimeOnly)
	}
	change := func(command ...string) func(*oddOffice, string) string {
		return func(o *oddOffice, end string) string {
			surname, given := o.makeName()
			name := given + " " + surname
			args := slices.Concat(command[:2], []string{o.add(name).Id}, command[2:])
			args[len(args)-1] += end
			if _, ok := o.try(args...); !ok {
				return refused
			}
			return describe(o.findEntry(name))
		}
	}
	const why = "still at large, says the prosecutor"
	surfaces := []oddSurface{
		{name: "entry add", send: func(o *oddOffice, end string) string {
			surname, given := o.makeName()
			return describe(o.add(given+" "+surname, "--until", end))
		}},
		{name: "entry extend", send: change("entry", "extend", "--assessment", why, "--until=")},
		{name: "entry edit", send: change("entry", "edit", "--set", "extension_assessment="+why, "--set=expires_at=")},
		{name: "a list's table", send: func(o *oddOffice, end string) string { return describe(o.importCell("Date de fin", end)) }},
		{name: "a list's JSON line", send: func(o *oddOffice, end string) string {
			surname, given := o.makeName()
			name := given + " " + surname
			return describe(o.importFile(name, fmt.Sprintf(`{"names":[{"full":%q}],"expires_at":%q}`, name, end)))
		}},
	}
	day := time.Now().AddDate(3, 0, 0).Format(time.DateOnly)
	for want, clocks := range map[string][]string{
		"23:59:59": {""},
		"18:00:00": {"T18:00", " 18h00", " 18h", " à 18:00:00", "T17:00-01:00", "T18:00:00Z", " 6:00 pm"},
		refused:    {"T25:00", " 18:61"},
	} {
		for _, clock := range clocks {
			o.sendThroughAll(surfaces, []string{day + clock}, expectEverywhere(want))
		}
	}
	o.has(o.ok("entry", "show", o.add("Awa XAL", "--until", day+"T18:00").Id), day+" 18:00 UTC")
	o.fails(exitUsage, "can't keep an hour", "clock", "confirm", day+"T18:00")
}

// sendEmptyCells: a word for nothing, as a place of birth, neither agrees with the same word nor differs from a place.
func sendEmptyCells(o *oddOffice) {
	compare := func(e *client.Entry, place string) string {
		var lead client.Lead
		out, _ := o.try(slices.Concat([]string{"match", "name", e.Names[0].Full, "--birth", trueBirth, "--birth-place", place, "--json"},
			oddPurpose)...)
		must(o.test, json.Unmarshal([]byte(out), &lead))
		isPlace := func(ev client.Evidence) bool { return ev.Kind == "birth_place" }
		return fmt.Sprint("compared: ", slices.ContainsFunc(lead.Candidates[0].Evidence, isPlace))
	}
	post := func(o *oddOffice, place string) *client.Entry {
		return o.post(func(in *client.EntryInput) { in.Births = []client.Birth{{Date: trueBirth, Place: place}} })
	}
	surfaces := []oddSurface{
		{name: "a list's table", send: func(o *oddOffice, place string) string {
			return compare(o.importCell("Né le;Lieu de naissance", trueBirth+";"+place), "Podor")
		}},
		{name: "an entry's flag", send: func(o *oddOffice, place string) string {
			surname, given := o.makeName()
			return compare(o.add(given+" "+surname, "--birth", trueBirth, "--birth-place", place), "Podor")
		}},
		{name: "the API's entry", send: func(o *oddOffice, place string) string { return compare(post(o, place), "Podor") }},
		{name: "a search", send: func(o *oddOffice, place string) string { return compare(post(o, "Podor"), place) }},
	}
	o.sendThroughAll(surfaces, []string{"Podor"}, expectEverywhere("compared: true"))
	o.sendThroughAll(surfaces, []string{"NULL", `\N`, "undefined", "NaT", "(blank)", "[object Object]"}, expectEverywhere("compared: false"))
}

// sendOddObjects: each value is a boat as it is listed, and then as it is looked up.
func sendOddObjects(o *oddOffice) {
	lookUp := func(list func(o *oddOffice, boat string) *client.Entry) func(*oddOffice, string) string {
		return func(o *oddOffice, value string) string {
			listed, searched, _ := strings.Cut(value, " = ")
			e := list(o, listed)
			if e == nil || len(e.Objects) == 0 {
				return refused
			}
			out, _ := o.try(slices.Concat([]string{"match", "boat", searched}, oddPurpose)...)
			return fmt.Sprint("found: ", strings.Contains(out, e.Id))
		}
	}
	surfaces := []oddSurface{
		{name: "a list's table", send: lookUp(func(o *oddOffice, boat string) *client.Entry { return o.importCell("Pirogue", boat) })},
		{name: "the API's entry", send: lookUp(func(o *oddOffice, boat string) *client.Entry {
			return o.post(func(in *client.EntryInput) { in.Objects = []client.LinkedObject{{Kind: "boat", Value: boat}} })
		})},
	}
	o.sendThroughAll(surfaces, []string{"Mame Diarra 2 = Mame Diarra II", "Sope Nabi N°01 = Sope Nabi 1", "SL-0456 = SL 456"},
		expectEverywhere("found: true"))
	o.sendThroughAll(surfaces, []string{"Mame Diarra 2 = Mame Diarra 3"}, expectEverywhere("found: false"))
	o.sendThroughAll(surfaces, []string{"IMO 0000000 = IMO 0000000", "undefined = undefined"}, expectEverywhere(refused))
}
