package request

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"vigie/api/client"
	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/plaintext"
)

// Control characters are refused here, where a text comes in, and not by the state machine, whose rules never change.

var (
	// rawFields may hold any character: passwords are never shown, and document readers frame their lines with STX and ETX.
	// An object loses its invisible characters in wire.ObjectIn, since a copied phone number often has some.
	rawFields = lazyregexp.New(`^/(password|old|new)$|^/mrz/|/objects/\d+/value$`)
	// oneLineFields are short texts that stand in tables and headings.
	oneLineFields = lazyregexp.New(`/(label|name|login|post|authority|recipient)$`)
	// checkedElsewhere has, by operation, the beginning of the pointers that checkRequestTexts leaves out. An MRZ and a list
	// file are only read. Records are checked against their stored version, and the lines of an import one by one.
	checkedElsewhere = map[string]string{
		"readMrz": "/lines/", "readList": "/", "recognisePersons": "/persons/",
		"rememberListSource": "/settings/",
		"replaceEntry":       "/", "updateEntry": "/", "replaceReport": "/", "importEntries": "/lines/", "importReports": "/lines/",
	}
)

// checkRequestTexts refuses control characters in the parameters and the JSON body of an operation's request object.
func checkRequestTexts(operation string, request any) error {
	problem := Fail("invalid")
	for _, t := range findUnusualTexts(reflect.ValueOf(request)) {
		part, rest, _ := strings.Cut(t.pointer[1:], "/")
		f := client.FieldProblem{Code: "control_character"}
		switch skipped, ok := checkedElsewhere[operation]; {
		case !strings.HasSuffix(part, "Body"):
			f.Parameter, f.Detail = t.pointer[strings.LastIndexByte(t.pointer, '/')+1:], describeControl("", t.text)
		case !ok || !strings.HasPrefix("/"+rest, skipped):
			f.Pointer, f.Detail = "/"+rest, describeControl("/"+rest, t.text)
		}
		if f.Detail != "" && len(problem.Fields) < MaxFieldProblems {
			problem.Fields = append(problem.Fields, f)
		}
	}
	if len(problem.Fields) == 0 {
		return nil
	}
	return problem
}

// CheckTexts refuses control characters in a part of a request, whose pointer is base. A text that stored also has passes, so that
// a record which an older release took with such characters can still be changed. stored may be nil.
func CheckTexts(base string, input, stored any) error {
	var errs watchlist.ValidationError
	for _, t := range findUnusualTexts(reflect.ValueOf(input)) {
		detail := describeControl(t.pointer, t.text)
		if detail == "" || len(errs) == MaxFieldProblems {
			continue
		}
		if !slices.ContainsFunc(findUnusualTexts(reflect.ValueOf(stored)), func(old unusualText) bool { return old.text == t.text }) {
			errs = append(errs, watchlist.FieldError{Pointer: base + t.pointer, Code: "control_character", Detail: detail})
		}
	}
	if len(errs) == 0 {
		return nil
	}
	return errs
}

// describeControl returns cause and remedy for a text that its field must not hold, and "" for any other.
func describeControl(pointer, text string) string {
	switch control, place := plaintext.Find(text); {
	case rawFields.MatchString(pointer):
		return ""
	case !utf8.ValidString(text):
		return "the text is not UTF-8: encode it so"
	case place > 0:
		return fmt.Sprintf("character %d is the invisible control character %U: remove it, or type the text anew", place, control)
	case oneLineFields.MatchString(pointer):
		return "this text has a line break or a tab: write it on one line"
	}
	return ""
}

// unusualText is a text with a control character, a line break, a tab or bytes that are not UTF-8, and its JSON pointer.
type unusualText struct{ pointer, text string }

func isUnusual(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || plaintext.IsControl(r) }) || !utf8.ValidString(text)
}

// findUnusualTexts walks through a value of the contract's types. It puts pointers together only for what it finds.
func findUnusualTexts(v reflect.Value) (found []unusualText) {
	switch v.Kind() {
	case reflect.String:
		if isUnusual(v.String()) {
			return []unusualText{{text: v.String()}}
		}
	case reflect.Pointer, reflect.Interface:
		return findUnusualTexts(v.Elem())
	case reflect.Slice:
		if kind := v.Type().Elem().Kind(); kind == reflect.Uint8 || kind == reflect.Float32 {
			return nil // Photos and templates are long, and no texts.
		}
		for i := range v.Len() {
			found = appendBelow(found, v.Index(i), func() string { return strconv.Itoa(i) })
		}
	case reflect.Map:
		for members := v.MapRange(); members.Next(); {
			found = appendBelow(found, members.Key(), func() string { return "*" })
			found = appendBelow(found, members.Value(), func() string { return nameMember(members.Key().String()) })
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Field(i); field.CanInterface() {
				found = appendBelow(found, field, func() string { return nameField(v.Type().Field(i)) })
			}
		}
	}
	return found
}

// appendBelow appends the unusual texts of a part of a value. name returns the part's step in their pointers.
func appendBelow(found []unusualText, part reflect.Value, name func() string) []unusualText {
	for _, t := range findUnusualTexts(part) {
		found = append(found, unusualText{"/" + name() + t.pointer, t.text})
	}
	return found
}

// nameMember returns a key that looks like one of the contract's. Any other is the client's text, which no answer repeats.
func nameMember(key string) string {
	if plainKey.MatchString(key) {
		return key
	}
	return "*"
}

func nameField(f reflect.StructField) string {
	if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" {
		return name
	}
	return f.Name
}
