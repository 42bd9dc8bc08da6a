package securitybench

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/benchmarks"

	"github.com/getkin/kin-openapi/openapi3"
)

// operation is one of the contract's.
type operation struct {
	id, method, path string
	public, declares bool // whether anybody may call it, and whether it may answer 503
	params           openapi3.Parameters
	content          openapi3.Content
}

// operations lists what a contract offers.
func operations(doc *openapi3.T) (out []*operation) {
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			o := &operation{
				id: op.OperationID, method: method, path: path, params: slices.Concat(item.Parameters, op.Parameters),
				public: op.Extensions["x-permission"] == "public", declares: op.Responses.Value("503") != nil,
			}
			if op.RequestBody != nil {
				o.content = op.RequestBody.Value.Content
			}
			out = append(out, o)
		}
	}
	slices.SortFunc(out, func(a, b *operation) int { return strings.Compare(a.id, b.id) })
	return out
}

// request is one to be sent.
type request struct {
	op         *operation
	path, kind string
	header     map[string]string
	body       string
}

// maker makes requests that mostly fit the contract. It may be used by several
// goroutines.
type maker struct {
	// marks are planted wherever a text is free, words what else a pattern may want.
	marks, words []string

	mu       sync.Mutex
	patterns map[string]*regexp.Regexp
	ids      []string // of what was made
}

// learn remembers the id of something that was made.
func (m *maker) learn(id string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if id != "" && len(m.ids) < 10_000 {
		m.ids = append(m.ids, id)
	}
}

func (m *maker) request(op *operation) request {
	r := request{op: op, path: op.path, header: map[string]string{}}
	query := url.Values{}
	for _, p := range op.params {
		v := p.Value
		if !v.Required && rand.IntN(4) > 0 {
			continue
		}
		text, ok := m.value(v.Name, v.Schema, 0).(string)
		if !ok {
			text = string(benchmarks.EncodeJSON(m.value(v.Name, v.Schema, 0)))
		}
		switch v.In {
		case openapi3.ParameterInPath:
			r.path = strings.ReplaceAll(r.path, "{"+v.Name+"}", url.PathEscape(text))
		case openapi3.ParameterInQuery:
			query.Set(v.Name, text)
		case openapi3.ParameterInHeader:
			if v.Name == "If-Match" {
				text = `"1"`
			}
			r.header[v.Name] = strings.Map(func(c rune) rune {
				if c < ' ' || c > '~' {
					return '?'
				}
				return c
			}, text)
		}
	}
	if len(query) > 0 {
		r.path += "?" + query.Encode()
	}
	for kind, media := range op.content {
		r.kind, r.body = kind, string(benchmarks.EncodeJSON(m.value("", media.Schema, 0)))
		if strings.HasPrefix(kind, "multipart/") {
			r.kind += "; boundary=x"
			r.body = "--x\r\nContent-Disposition: form-data; name=\"" + pick([]string{"probe", "photo", "face", "file"}) + "\"\r\nContent-Type: application/json\r\n\r\n" + r.body + "\r\n--x--"
		}
		break // any: the order of a map is random
	}
	if r.body != "" && rand.IntN(3) == 0 {
		r.body = m.spoil(r.body)
	}
	return r
}

// spoil changes a text in one or two places.
func (m *maker) spoil(s string) string {
	pieces := append([]string{`"`, `{`, `}`, `[`, `]`, `,`, `:`, `\`, `\u0000`, `\ud800`, "\x00", "\xff", `null`, `true`, `-1`, `1e999`, `9999999999999999999`, `{"a":1}`, `[[[[[[[[`, "", "é", strings.Repeat("y", 5000)}, m.marks...)
	for range 1 + rand.IntN(2) {
		at := rand.IntN(len(s) + 1)
		s = s[:at] + pick(pieces) + s[min(len(s), at+rand.IntN(12)):]
	}
	return s
}

// value makes one that fits the schema, most of the time.
func (m *maker) value(name string, ref *openapi3.SchemaRef, depth int) any {
	if ref == nil || ref.Value == nil || rand.IntN(100) == 0 {
		return pick([]any{nil, -1, "", m.marks[0], []any{}, map[string]any{m.marks[0]: 1}, 1e300, true})
	}
	s := ref.Value
	for _, of := range []openapi3.SchemaRefs{s.OneOf, s.AnyOf} {
		if len(of) > 0 {
			return m.value(name, pick(of), depth)
		}
	}
	switch {
	case len(s.Enum) > 0:
		return pick(s.Enum)
	case name == "min_index": // a later one than there is costs seconds
		return rand.IntN(10)
	case name == "wait": // for news, in seconds
		return 0
	case s.Type.Is("boolean"):
		return rand.IntN(2) == 0
	case s.Type.Is("integer"), s.Type.Is("number"):
		low, high := 0.0, 1000.0
		if s.Min != nil {
			low = *s.Min
		}
		if s.Max != nil {
			high = *s.Max
		}
		v := low + rand.Float64()*(min(high, low+1000)-low)
		if s.Type.Is("integer") {
			return int64(v)
		}
		return v
	case s.Type.Is("array"):
		n := int(s.MinItems) + rand.IntN(3)
		if name == "values" { // a template
			n = 128
		}
		out := make([]any, 0, n)
		for range n {
			out = append(out, m.value("", s.Items, depth+1))
		}
		return out
	case s.Type.Is("string"):
		return m.text(s)
	}
	out := map[string]any{}
	for _, part := range s.AllOf {
		if more, ok := m.value(name, part, depth).(map[string]any); ok {
			maps.Copy(out, more)
		}
	}
	for k, p := range s.Properties {
		if slices.Contains(s.Required, k) || depth < 5 && rand.IntN(3) == 0 {
			out[k] = m.value(k, p, depth+1)
		}
	}
	return out
}

// text fits format and pattern, and holds a mark where it may.
func (m *maker) text(s *openapi3.Schema) string {
	switch s.Format {
	case "date-time":
		return time.Now().UTC().AddDate(0, rand.IntN(48)-6, 0).Format(time.RFC3339)
	case "byte":
		return pick([]string{"AAAA", "/9j/4AAQSkZJRg==", "iVBORw0KGgo=", "UklGRgAAAABXRUJQ"})
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	all := m.marks
	if s.Pattern != "" {
		re := m.patterns[s.Pattern]
		if re == nil {
			re = regexp.MustCompile(s.Pattern)
			m.patterns[s.Pattern] = re
		}
		all = nil
		for range 20 { // ids of what there is, first of all
			if len(m.ids) > 0 {
				if id := pick(m.ids); re.MatchString(id) {
					return id
				}
			}
		}
		for _, w := range slices.Concat(m.marks, m.words) {
			if re.MatchString(w) {
				all = append(all, w)
			}
		}
	}
	if len(all) == 0 {
		return m.marks[0]
	}
	v := pick(all)
	for uint64(len(v)) < s.MinLength {
		v += " " + v
	}
	return v
}

func pick[T any](of []T) T { return of[rand.IntN(len(of))] }

// madeID is the id in the answer to a request that made something.
func madeID(answer []byte) string {
	var v struct {
		ID string `json:"id"`
	}
	_ = json.Unmarshal(answer, &v) // what has none teaches nothing
	return v.ID
}
