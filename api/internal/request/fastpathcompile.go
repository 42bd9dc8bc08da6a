package request

import (
	"math"
	"regexp"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
)

// kind is the type of a value.
type kind uint8

const (
	unsure kind = iota // a schema that this package does not understand
	object
	list
	text
	number
	integer
	boolean
)

// FastSchema is a schema of the contract in the form that is walked. It is safe for
// concurrent use.
type FastSchema struct {
	kind kind
	// fields, by name; required has a bit for each that must be there.
	fields   map[string]field
	required uint64
	item     *FastSchema
	// least and most bound members, items or characters.
	least, most int
	// low and high bound a number.
	low, high float64
	enum      map[string]bool
	form      func([]byte) bool
}

type field struct {
	schema *FastSchema
	bit    uint64
}

// CompileFastSchema reads a schema. Whatever it does not know makes that part one which Accepts
// can't tell of. Schemas that refer to themselves end as such, too.
func CompileFastSchema(ref *openapi3.SchemaRef) *FastSchema { return compile(ref, 0) }

// deepest is how far schemas are nested; the contract's requests need 8.
const deepest = 12

func compile(ref *openapi3.SchemaRef, depth int) *FastSchema {
	no := &FastSchema{}
	if ref == nil || ref.Value == nil || depth > deepest || !understood(ref.Value) {
		return no
	}
	v := ref.Value
	s := &FastSchema{most: math.MaxInt, low: math.Inf(-1), high: math.Inf(1)}
	switch {
	case v.Type.Is("object"):
		if len(v.Properties) > 64 || v.AdditionalProperties.Has == nil || *v.AdditionalProperties.Has || v.AdditionalProperties.Schema != nil {
			return no
		}
		s.kind, s.fields = object, make(map[string]field, len(v.Properties))
		s.least, s.most = bounds(v.MinProps, v.MaxProps)
		for name, p := range v.Properties {
			s.fields[name] = field{schema: compile(p, depth+1), bit: 1 << len(s.fields)}
		}
		for _, name := range v.Required {
			f, ok := s.fields[name]
			if !ok {
				return no
			}
			s.required |= f.bit
		}
	case v.Type.Is("array"):
		s.kind, s.item = list, compile(v.Items, depth+1)
		s.least, s.most = bounds(v.MinItems, v.MaxItems)
	case v.Type.Is("string"):
		s.kind = text
		s.least, s.most = bounds(v.MinLength, v.MaxLength)
		return s.textual(v)
	case v.Type.Is("integer") && (v.Format == "" || v.Format == "int64"),
		v.Type.Is("number") && (v.Format == "" || v.Format == "float" || v.Format == "double"):
		s.kind = number
		if v.Type.Is("integer") {
			s.kind = integer
		}
		if v.Min != nil {
			s.low = *v.Min
		}
		if v.Max != nil {
			s.high = *v.Max
		}
	case v.Type.Is("boolean"):
		s.kind = boolean
	default:
		return no
	}
	return s
}

// textual adds what a string must look like.
func (s *FastSchema) textual(v *openapi3.Schema) *FastSchema {
	if len(v.Enum) > 0 {
		s.enum = make(map[string]bool, len(v.Enum))
		for _, e := range v.Enum {
			if word, ok := e.(string); ok {
				s.enum[word] = true
			}
		}
	}
	switch {
	case v.Format == "date-time" && v.Pattern == "":
		s.form = instant
	case v.Format != "":
		return &FastSchema{}
	case v.Pattern != "":
		re, err := regexp.Compile(v.Pattern)
		if err != nil {
			return &FastSchema{}
		}
		s.form = re.Match
	}
	return s
}

// understood tells whether a schema has only keywords that Compile reads.
func understood(v *openapi3.Schema) bool {
	return v.Type != nil && len(*v.Type) == 1 && !v.Nullable &&
		len(v.OneOf)+len(v.AnyOf)+len(v.AllOf) == 0 && v.Not == nil && v.Discriminator == nil &&
		!v.UniqueItems && !v.ExclusiveMin.IsSet() && !v.ExclusiveMax.IsSet() && v.MultipleOf == nil &&
		!v.ReadOnly && (len(v.Enum) == 0 || v.Type.Is("string"))
}

func bounds(least uint64, most *uint64) (int, int) {
	if most == nil || *most > math.MaxInt32 {
		return int(min(least, math.MaxInt32)), math.MaxInt
	}
	return int(min(least, math.MaxInt32)), int(*most)
}

// instant knows the usual form of a date-time, 2026-01-31T10:00:00Z, with or without
// a fraction: a part of what RFC 3339 allows.
func instant(s []byte) bool {
	const like = "0000-00-00T00:00:00"
	if len(s) <= len(like) || s[len(s)-1] != 'Z' {
		return false
	}
	for i := range like {
		if like[i] == '0' && !digit(s[i]) || like[i] != '0' && s[i] != like[i] {
			return false
		}
	}
	if fraction := s[len(like) : len(s)-1]; len(fraction) > 0 {
		if fraction[0] != '.' || len(fraction) == 1 || len(fraction) > 10 {
			return false
		}
		for _, b := range fraction[1:] {
			if !digit(b) {
				return false
			}
		}
	}
	_, err := time.Parse(time.RFC3339, string(s)) // the calendar
	return err == nil
}

func digit(b byte) bool { return b >= '0' && b <= '9' }
