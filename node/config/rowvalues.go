package config

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v3"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// The most bytes of a value, and of one of several lines.
const (
	maxValue     = 4000
	maxLongValue = 16_000
)

// kinds names the types that a setting can have, and says how their values are written.
var kinds = map[reflect.Type]struct{ name, form string }{
	reflect.TypeFor[string]():            {"text", ""},
	reflect.TypeFor[Secret]():            {"secret", ""},
	reflect.TypeFor[bool]():              {"switch", "give true or false"},
	reflect.TypeFor[int]():               {"number", "give a whole number"},
	reflect.TypeFor[float64]():           {"number", "give a number, with a point before its decimals"},
	reflect.TypeFor[Duration]():          {"period", "give a number and a unit, such as 30m, 12h, 30d or 5y"},
	reflect.TypeFor[[]string]():          {"list", "give a list, such as first, second"},
	reflect.TypeFor[map[string]string](): {"map", "give pairs, such as key: value, other: value"},
}

// findField returns the field of a struct at a path of yaml tags. It is not valid if there is none.
func findField(v reflect.Value, path string) reflect.Value {
	name, rest, hasRest := strings.Cut(path, ".")
	if v.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	for _, f := range reflect.VisibleFields(v.Type()) {
		if name == "" || f.Tag.Get("yaml") != name {
			continue
		}
		if hasRest {
			return findField(v.FieldByIndex(f.Index), rest)
		}
		return v.FieldByIndex(f.Index)
	}
	return reflect.Value{}
}

func (r *Row) findField(s *Settings) reflect.Value {
	return findField(reflect.ValueOf(s).Elem(), r.Key)
}

// Kind is text, secret, switch, number, period, list or map.
func (r *Row) Kind() string { return kinds[r.findField(new(Settings)).Type()].name }

// IsSecret reports whether the row's values are never shown.
func (r *Row) IsSecret() bool { return r.Kind() == "secret" }

// Section is the key without its last part.
func (r *Row) Section() string { return r.Key[:strings.LastIndex(r.Key, ".")] }

// Label is what people call the setting.
func (r *Row) Label() texts.Text { return texts.Find("settings", r.Key) }

// Help says what the setting does.
func (r *Row) Help() texts.Text { return texts.Find("settings", r.Key+".help") }

// Show returns what people and logs may see of a value.
func (r *Row) Show(text string) string {
	if r.IsSecret() {
		return Secret(text).String()
	}
	return text
}

// Parse sets the row's field from a text. A list or a map is written as on one line of YAML, and may lack its brackets. The error says
// what to write, and never repeats the text.
func (r *Row) Parse(s *Settings, text string) error {
	limit := maxValue
	if r.IsLong {
		limit = maxLongValue
	}
	text = strings.TrimSpace(text)
	if len(text) > limit {
		return fmt.Errorf("use at most %d bytes", limit)
	}
	isRefused := func(c rune) bool {
		return c == unicode.ReplacementChar || unicode.IsControl(c) && !(r.IsLong && unicode.IsSpace(c))
	}
	if strings.ContainsFunc(text, isRefused) {
		return errors.New("use plain text on one line")
	}
	field := r.findField(s)
	value, err := parseValue(field.Interface(), text)
	if err != nil {
		return errors.New(kinds[field.Type()].form)
	}
	field.Set(reflect.ValueOf(value).Convert(field.Type()))
	return nil
}

// parseValue reads a value of the type of like.
func parseValue(like any, text string) (any, error) {
	switch like.(type) {
	case bool:
		return strconv.ParseBool(text)
	case int:
		number, err := strconv.ParseInt(text, 10, 32)
		return number, err
	case float64:
		return strconv.ParseFloat(text, 64)
	case Duration:
		return watchlist.ParsePeriod(text)
	case []string:
		return parseFlow[[]string](text, "[", "]")
	case map[string]string:
		return parseFlow[map[string]string](text, "{", "}")
	}
	return text, nil
}

func parseFlow[T any](text, open, end string) (value T, err error) {
	if !strings.HasPrefix(text, open) {
		text = open + text + end
	}
	err = yaml.Unmarshal([]byte(text), &value)
	return value, err
}

// Format returns the row's value as Parse reads it, a secret included. Equal values have the same text.
func (r *Row) Format(s *Settings) string { return formatValue(r.findField(s).Interface()) }

func formatValue(value any) string {
	switch v := value.(type) {
	case Secret:
		return string(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case Duration:
		return watchlist.FormatPeriod(v.Std())
	case []string:
		return formatFlow(slices.Compact(slices.Sorted(slices.Values(v))))
	case map[string]string:
		return formatFlow(v)
	}
	return fmt.Sprint(value)
}

// formatFlow writes a list or a map on one line of YAML, without its brackets.
func formatFlow(value any) string {
	var node yaml.Node
	_ = node.Encode(value) // Strings always encode.
	node.Style = yaml.FlowStyle
	line, _ := yaml.Marshal(&node)
	return string(line[1 : len(line)-len("]\n")])
}

// measure returns a number, a duration or a switch as a number. No limit is infinity.
func (r *Row) measure(text string) float64 {
	var s Settings
	_ = r.Parse(&s, text) // The text is the table's, or one that Format wrote.
	number := 0.0
	if field := r.findField(&s); field.Kind() != reflect.Bool {
		number = field.Convert(reflect.TypeFor[float64]()).Float()
	} else if field.Bool() {
		number = 1
	}
	if number == 0 && r.ZeroIsNone {
		return math.Inf(1)
	}
	return number
}

// findRemedy says what to do if the row's value is wrong, and otherwise returns "".
func (r *Row) findRemedy(s *Settings) string {
	if r.Min != "" {
		number := r.measure(r.Format(s))
		isTooHigh := r.Max != "" && number > r.measure(r.Max)
		if !(number >= r.measure(r.Min)) || isTooHigh {
			return r.describeRange().English
		}
	}
	if r.Check != nil {
		return r.Check(s)
	}
	return ""
}

func (r *Row) describeRange() texts.Text {
	switch {
	case r.Max != "" && r.ZeroIsNone:
		return texts.Get("use %s to %s, or 0 for no limit", r.Min, r.Max)
	case r.Max != "":
		return texts.Get("use %s to %s", r.Min, r.Max)
	case r.ZeroIsNone:
		return texts.Get("use %s or more, or 0 for no limit", r.Min)
	}
	return texts.Get("use %s or more", r.Min)
}

// ListValues returns the text of each row, secrets included.
func (s *Settings) ListValues() map[string]string {
	values := map[string]string{}
	for _, r := range Rows {
		values[r.Key] = r.Format(s)
	}
	return values
}

// check applies the rules of all rows.
func (s *Settings) check() (found []finding) {
	for _, r := range Rows {
		if remedy := r.findRemedy(s); remedy != "" {
			found = append(found, finding{r.Key, remedy})
		}
	}
	return found
}
