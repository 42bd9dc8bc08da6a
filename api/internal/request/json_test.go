package request

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

func TestMergePatchTable(t *testing.T) {
	t.Parallel()
	// The examples of RFC 7396 appendix A that are objects.
	for _, c := range []struct{ target, patch, want string }{
		{`{"a":"b"}`, `{"a":"c"}`, `{"a":"c"}`},
		{`{"a":"b"}`, `{"b":"c"}`, `{"a":"b","b":"c"}`},
		{`{"a":"b"}`, `{"a":null}`, `{}`},
		{`{"a":"b","b":"c"}`, `{"a":null}`, `{"b":"c"}`},
		{`{"a":["b"]}`, `{"a":"c"}`, `{"a":"c"}`},
		{`{"a":"c"}`, `{"a":["b"]}`, `{"a":["b"]}`},
		{`{"a":{"b":"c"}}`, `{"a":{"b":"d","c":null}}`, `{"a":{"b":"d"}}`},
		{`{"a":[{"b":"c"}]}`, `{"a":[1]}`, `{"a":[1]}`},
		{`{"e":null}`, `{"a":1}`, `{"a":1,"e":null}`},
		{`{}`, `{"a":{"bb":{"ccc":null}}}`, `{"a":{"bb":{}}}`},
	} {
		a, err := decodeObject([]byte(c.target), MaxValues)
		if err != nil {
			t.Fatal(err)
		}
		b, err := decodeObject([]byte(c.patch), MaxValues)
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := json.Marshal(mergePatch(a, b)); string(got) != c.want {
			t.Errorf("%s + %s = %s, want %s", c.target, c.patch, got, c.want)
		}
	}
}

// FuzzCheckObject: what the scanner lets through and the decoder accepts is one
// object; what it refuses as malformed, the decoder refuses too.
func FuzzCheckObject(f *testing.F) {
	for _, s := range []string{
		`{}`, ` {"a":[1,{"b":"\"}"}]} `, `[]`, `{} {}`, `{"a":"\\"}`, `{"a":"`, `{"a":"\`, `}{`,
		`{"a":"x"}}`, `{"a":1,"\u0061":{}}`, `{"a":{"a":["a","a"]},"b":"a"}`, "{\"a\":\"\xff\"}", `"{"`,
	} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		err := checkObject(b, MaxValues)
		var m map[string]any
		valid := json.Unmarshal(b, &m) == nil && m != nil && utf8.Valid(b)
		if err != nil && valid && !slices.Contains([]string{"too_deep", "too_many_values", "duplicate_key"}, AsError(err).Code) {
			t.Errorf("refused %q", b)
		}
		if dup := repeats(b); valid && dup != (err != nil && AsError(err).Code == "duplicate_key") &&
			(err == nil || AsError(err).Code == "duplicate_key") {
			t.Errorf("a key comes twice: %v, but %v: %q", dup, err, b)
		}
		if err == nil && json.Valid(b) && !valid {
			t.Errorf("accepted %q", b)
		}
	})
}

// repeats tells by the decoder's own tokens whether an object of a valid text
// names a member twice.
func repeats(b []byte) bool {
	d := json.NewDecoder(bytes.NewReader(b))
	type frame struct {
		seen map[string]bool
		key  bool
	}
	var open []frame
	for {
		tok, err := d.Token()
		if err != nil {
			return false
		}
		if delim, ok := tok.(json.Delim); ok && (delim == '}' || delim == ']') {
			open = open[:len(open)-1]
			continue
		}
		if n := len(open) - 1; n >= 0 && open[n].seen != nil {
			if open[n].key = !open[n].key; open[n].key {
				name := tok.(string)
				if open[n].seen[name] {
					return true
				}
				open[n].seen[name] = true
				continue
			}
		}
		if delim, ok := tok.(json.Delim); ok {
			f := frame{}
			if delim == '{' {
				f.seen = map[string]bool{}
			}
			open = append(open, f)
		}
	}
}

// TestLargestInputsAreNotTooManyValues: what the contract allows passes.
func TestLargestInputsAreNotTooManyValues(t *testing.T) {
	t.Parallel()
	template := `{"template":{"model":"m","values":[` + strings.Repeat("0.123456,", 511) + `1]}}`
	faces := `{"faces":[` + strings.Repeat(template+",", 9) + template + `]}`
	if err := checkObject([]byte(faces), MaxValues); err != nil {
		t.Error(err)
	}
}

// TestManyKeysAreScannedInLinearTime: a table of keys that once was large isn't
// cleared again and again for small objects.
func TestManyKeysAreScannedInLinearTime(t *testing.T) {
	t.Parallel()
	var big strings.Builder
	big.WriteString(`{"a":[{`)
	for i := range 200_000 {
		big.WriteString(`"k` + strconv.Itoa(i) + `":0,`)
	}
	big.WriteString(`"x":0},` + strings.Repeat(`{"a":0},`, 150_000) + `{}]}`)
	start := time.Now()
	if err := checkObject([]byte(big.String()), 1<<20); err != nil {
		t.Fatal(err)
	}
	if took := time.Since(start); took > time.Minute {
		t.Errorf("took %v", took)
	}
}

func TestEqualKeysOfOtherObjectsPass(t *testing.T) {
	t.Parallel()
	for _, body := range []string{
		`{"a":"a","b":{"a":"a"},"c":[{"a":1},{"a":1}],"A":"a","a\"":1,"a\\":2,"a ":3}`,
		`{"a":["a","a",{"b":"b"},"b"],"b":"a"}`,
	} {
		if err := checkObject([]byte(body), MaxValues); err != nil {
			t.Errorf("%s: %v", body, err)
		}
	}
}
