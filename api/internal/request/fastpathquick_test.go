package request_test

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/api/internal/request"
	"vigie/internal/testkit"
)

const values = 2000

func contract(t testing.TB) *openapi3.T {
	t.Helper()
	b, err := os.ReadFile("../../openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	doc, err := openapi3.NewLoader().LoadFromData(b)
	if err != nil {
		t.Fatal(err)
	}
	return doc
}

// good are texts that fit, with the schema that each is for.
func good() map[string]string {
	entry := `{"category":"smuggler", "action":"locate","specimen":true,"names":[{"kind":"primary","full":"Aïssatou \u00e9 \"x\" Ndiaye"}],
	"births":[{"date":"1980-02","to":"1981","place":"Thiès"}],"nationalities":["SEN","D"],"documents":[{"type":"passport","number":"A1","issuer":"SEN"}],
	"legal_basis":"law","offence":"offence","case_reference":"C1","issued":"2026-01-31T10:00:00Z","review_by":"2027-01-01T00:00:00.123Z","expires_at":"2028-02-29T23:59:59Z",
	"faces":[{"template":{"model":"m","values":[0.5,-1.25e-3,0,12,-999.5,1e2` + strings.Repeat(",0.0625", 122) + `]}}]}`
	return map[string]string{
		"EntryInput":    entry,
		"ImportRequest": `{"label":"x","lines":[{"line":1,"entry":` + entry + `},{"line":2,"id":"SEN-0192f0c1-0000-7000-8000-000000000001","entry":` + entry + `}]}`,
	}
}

// fits is the full check: syntax, members named twice, number of values, contract.
func fits(s *openapi3.Schema, b []byte) bool {
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	var v any
	if !json.Valid(b) || d.Decode(&v) != nil || twice(b) || bytes.Count(b, []byte{','}) > values && count(v) > values {
		return false
	}
	return s.VisitJSON(v, openapi3.VisitAsRequest(), openapi3.WithStringFormatValidators(map[string]openapi3.StringFormatValidator{})) == nil
}

func count(v any) int {
	n := 1
	switch x := v.(type) {
	case map[string]any:
		for _, y := range x {
			n += count(y)
		}
	case []any:
		for _, y := range x {
			n += count(y)
		}
	}
	return n
}

// twice finds a member that comes twice in an object.
func twice(b []byte) bool {
	d := json.NewDecoder(bytes.NewReader(b))
	var walk func() bool
	walk = func() bool {
		t, err := d.Token()
		if err != nil {
			return true
		}
		seen := map[any]bool{}
		for t == json.Delim('{') && d.More() {
			k, _ := d.Token()
			if seen[k] || walk() {
				return true
			}
			seen[k] = true
		}
		for t == json.Delim('[') && d.More() {
			if walk() {
				return true
			}
		}
		if t == json.Delim('{') || t == json.Delim('[') {
			_, err = d.Token()
		}
		return err != nil
	}
	return walk()
}

// TestNeverMoreThanTheContract changes good texts at random: what is still accepted
// must pass the full check.
func TestNeverMoreThanTheContract(t *testing.T) {
	t.Parallel()
	testkit.SkipInShortRace(t)
	doc := contract(t)
	pieces := strings.Fields(`" { } [ ] , : \ \u 0 00 -1 1e9 1e39 1001 -1000.5 0.1.2 null true "x" "" "active" "draft" "names" "full" "issued" {"a":1} [] , ] "2026-02-30T00:00:00Z" "2026-01-01T00:00:00+01:00" é 9999999999999999 "SEN" "\ud800"`)
	pieces = append(pieces, "\x00", "\xff", "\n", strings.Repeat("y", 4001), strings.Repeat(`1,`, 600))
	for name, text := range good() {
		ref := doc.Components.Schemas[name]
		s := request.CompileFastSchema(ref)
		if !s.Accepts([]byte(text), values) {
			t.Fatalf("%s: a good text is not accepted", name)
		}
		rnd, accepted := rand.New(rand.NewPCG(1, 2)), 0
		for range 6000 {
			b := []byte(text)
			for range 1 + rnd.IntN(2) {
				at := rnd.IntN(len(b))
				end := min(len(b), at+rnd.IntN(6)*rnd.IntN(6))
				piece := []byte(pieces[rnd.IntN(len(pieces))])
				if rnd.IntN(4) == 0 { // a part of the text itself
					from := rnd.IntN(len(b))
					piece = slices.Clone(b[from:min(len(b), from+rnd.IntN(80))])
				}
				b = slices.Replace(b, at, end, piece...)
			}
			if s.Accepts(b, values) {
				accepted++
				if !fits(ref.Value, b) {
					t.Fatalf("%s: accepted, but does not fit:\n%s", name, b)
				}
			}
		}
		if accepted < 100 {
			t.Errorf("%s: only %d changed texts were accepted: this test finds nothing", name, accepted)
		}
	}
}

func FuzzAgainstContract(f *testing.F) {
	doc := contract(f)
	ref := doc.Components.Schemas["EntryInput"]
	s := request.CompileFastSchema(ref)
	f.Add([]byte(good()["EntryInput"]))
	f.Fuzz(func(t *testing.T, b []byte) {
		if s.Accepts(b, values) && !fits(ref.Value, b) {
			t.Fatal("accepted, but does not fit")
		}
	})
}

func TestRefusesToTell(t *testing.T) {
	t.Parallel()
	doc := contract(t)
	s := request.CompileFastSchema(doc.Components.Schemas["EntryInput"])
	text := good()["EntryInput"]
	if s.Accepts([]byte(text), 100) {
		t.Error("more values than allowed are accepted")
	}
	for _, v := range []string{"", "x", "{", text + "x", text + text, strings.Replace(text, `"specimen"`, `"specimem"`, 1), strings.Replace(text, `"action":"locate",`, "", 1)} {
		if s.Accepts([]byte(v), values) {
			t.Errorf("accepted: %.60s", v)
		}
	}
	if request.CompileFastSchema(nil).Accepts([]byte(text), values) || !request.CompileFastSchema(doc.Components.Schemas["EntryId"]).AcceptsText("SEN-0192f0c1-0000-7000-8000-000000000001") {
		t.Error("an absent schema accepts, or a good id is not accepted")
	}
}

// TestBoundsToTheLastDigit: a number past its bound by less than a float32 can tell.
func TestBoundsToTheLastDigit(t *testing.T) {
	t.Parallel()
	s := request.CompileFastSchema(openapi3.NewFloat64Schema().WithMin(-1).WithMax(1).NewRef())
	for text, want := range map[string]bool{"1": true, "-1.0": true, "0.999999999": true, "1.00000001": false, "-1.00000001": false, "1e39": false} {
		if got := s.Accepts([]byte(text), values); got != want {
			t.Errorf("%s: %v", text, got)
		}
	}
}

// TestAcceptsARevision checks that the lines of an edition, each of which has a revision, take the fast path.
func TestAcceptsARevision(t *testing.T) {
	s := request.CompileFastSchema(contract(t).Components.Schemas["LineUpdate"])
	for revision, want := range map[string]bool{"7": true, "-1": false, "1.5": false, "9223372036854775808": false} {
		if got := s.Accepts([]byte(`{"revision":`+revision+`}`), 100); got != want {
			t.Errorf("revision %s is accepted: %v", revision, got)
		}
	}
}
