package edition

import (
	"reflect"
	"slices"
	"strings"

	"vigie/watchlist"
)

// Repair puts the sound value back wherever sent has only a damaged form of it, and names those fields. sent must share no list with
// another version. Only a table has numbers and dates that a spreadsheet has retyped.
func Repair[T any](sent, sound *T, fields Fields, isTable bool) (repaired []string) {
	for _, name := range Diff(sent, sound, fields) {
		known := watchlist.Map(appendTexts(nil, getField(sound, fields[name])), reflect.Value.String)
		for _, text := range appendTexts(nil, getField(sent, fields[name])) {
			if mended := repairText(text.String(), known, isTable); mended != text.String() {
				text.SetString(mended)
				repaired = append(repaired, name)
			}
		}
	}
	return slices.Compact(repaired)
}

func repairText(text string, known []string, isTable bool) string {
	if slices.Contains(known, text) {
		return text
	}
	for _, sound := range known {
		if IsMisencoded(text, sound) || isTable && IsRetyped(text, sound) {
			return sound
		}
	}
	if !strings.ContainsAny(text, "?\uFFFD") {
		return text
	}
	// Somebody may have added to a text that has lost letters. Its words are then found in their order.
	var mended strings.Builder
	words := strings.Fields(strings.Join(known, " "))
	for word := range strings.FieldsSeq(text) {
		space, rest, _ := strings.Cut(text, word)
		text = rest
		if at := slices.IndexFunc(words, func(sound string) bool { return word != "?" && IsMisencoded(word, sound) }); at >= 0 {
			word, words = words[at], words[at+1:]
		}
		mended.WriteString(space + word)
	}
	return mended.String() + text
}

// appendTexts appends the strings within a value.
func appendTexts(texts []reflect.Value, v reflect.Value) []reflect.Value {
	switch v.Kind() {
	case reflect.String:
		return append(texts, v)
	case reflect.Slice:
		for i := range v.Len() {
			texts = appendTexts(texts, v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			texts = appendTexts(texts, v.Field(i))
		}
	}
	return texts
}
