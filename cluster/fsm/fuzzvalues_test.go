package fsm_test

import (
	"math"
	"math/rand/v2"
	"reflect"
	"strings"

	"vigie/watchlist/command"
)

// mutator changes fields of commands, to extreme values or to values that commands and results had before.
type mutator struct {
	r    *rand.Rand
	seen map[fieldKind][]reflect.Value
}

// fieldKind groups the fields that can take each other's values: those of one named type, or of one plain type and name.
type fieldKind struct {
	of   reflect.Type
	name string
}

type field struct {
	fieldKind
	value reflect.Value
}

func newMutator(r *rand.Rand) *mutator { return &mutator{r: r, seen: map[fieldKind][]reflect.Value{}} }

// listFields returns a value and all that it holds.
func listFields(v reflect.Value, name string) []field {
	kind := fieldKind{of: v.Type()}
	if v.Type().PkgPath() == "" {
		kind.name = strings.TrimPrefix(name, "If")
	}
	fields := []field{{kind, v}}
	switch {
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && f.Tag.Get("cbor") != "-" {
				fields = append(fields, listFields(v.Field(i), f.Name)...)
			}
		}
	case v.Kind() == reflect.Pointer && !v.IsNil():
		fields = append(fields, listFields(v.Elem(), name)...)
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8:
		for i := range v.Len() {
			fields = append(fields, listFields(v.Index(i), name)...)
		}
	}
	return fields
}

func (m *mutator) learn(values ...any) {
	for _, value := range values {
		for _, f := range listFields(reflect.ValueOf(value), "") {
			if !f.value.IsZero() {
				m.seen[f.fieldKind] = append(m.seen[f.fieldKind], f.value)
			}
		}
	}
}

// recall returns a value of a named type that was seen before, or the zero value.
func recall[T any](m *mutator) (value T) {
	if seen := m.seen[fieldKind{of: reflect.TypeFor[T]()}]; len(seen) > 0 {
		return pick(m.r, seen...).Interface().(T)
	}
	return value
}

// mutate returns a copy of a command with some fields changed.
func (m *mutator) mutate(body command.Body, changes int) command.Body {
	for range changes {
		copied := reflect.New(reflect.TypeOf(body))
		raw, err := command.Marshal(body)
		if err != nil || command.Unmarshal(raw, copied.Interface()) != nil {
			break
		}
		m.change(pick(m.r, listFields(copied.Elem(), "")...))
		body = copied.Elem().Interface().(command.Body)
	}
	return body
}

func (m *mutator) change(f field) {
	switch v, seen := f.value, m.seen[f.fieldKind]; {
	case len(seen) > 0 && m.r.IntN(2) == 0:
		v.Set(pick(m.r, seen...))
	case !v.IsZero() && m.r.IntN(3) == 0:
		v.SetZero()
	case v.Kind() == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.CanInt():
		v.SetInt(pick(m.r, -1, 1, v.Int()+1, v.Int()-1, start, 2*start, math.MaxInt64, math.MinInt64))
	case v.CanUint():
		v.SetUint(pick(m.r, 1, 2, v.Uint()+1, v.Uint()-1, 1<<40, math.MaxUint64))
	case v.CanFloat():
		v.SetFloat(pick(m.r, -1, 0.01, 1e300))
	case v.Kind() == reflect.String:
		v.SetString(pick(m.r, "x", "/", "\x00", v.String()+"/x", v.String()[:v.Len()/2],
			strings.Repeat("é", 150), strings.Repeat("x", 33_000)))
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case v.Kind() == reflect.Slice && v.Len() > 0:
		v.Set(pick(m.r, reflect.AppendSlice(v, v), v.Slice(1, v.Len()), v.Slice(0, v.Len()/2)))
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	}
}
