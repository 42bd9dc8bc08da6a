package texts

import (
	"cmp"
	"embed"
	"fmt"
	"io/fs"
	"strings"
	"sync"
	"unicode/utf8"
)

// Text is one text in all languages.
type Text struct {
	French     string `json:"fr"`
	English    string `json:"en"`
	Portuguese string `json:"pt"`
}

//go:embed *.tsv console/*.tsv
var tables embed.FS

// row is a line of a table.
type row struct {
	key string
	Text
}

// readRows returns the rows of the tables whose names match a pattern.
func readRows(pattern string) (rows []row) {
	names, _ := fs.Glob(tables, pattern) // The patterns are constant, and the files embedded.
	for _, name := range names {
		table, _ := tables.ReadFile(name)
		header, body, _ := strings.Cut(string(table), "\n")
		if strings.HasPrefix(name, "console/") {
			body = strings.ReplaceAll(body, "’", "'") // Terminals and papers have the plain apostrophe.
		}
		columns := strings.Split(header, "\t")
		for line := range strings.Lines(body) {
			cells := strings.SplitN(strings.TrimSuffix(line, "\n"), "\t", len(columns))
			r := row{key: cells[0]}
			for i, cell := range cells {
				switch columns[i] {
				case "fr":
					r.French = cell
				case "en":
					r.English = cell
				case "pt":
					r.Portuguese = cell
				}
			}
			rows = append(rows, r)
		}
	}
	return rows
}

var byKey = sync.OnceValue(func() map[string]Text {
	rows := append(readRows("*.tsv"), readRows("console/*.tsv")...)
	all := make(map[string]Text, len(rows))
	for _, r := range rows {
		all[r.key] = r.Text
	}
	return all
})

var labels = sync.OnceValue(func() map[string]Text {
	all := map[string]Text{}
	for _, r := range readRows("console/*.tsv") {
		if strings.HasSuffix(r.French, ".") {
			continue // A sentence is no label.
		}
		code := r.key[strings.LastIndex(r.key, ".")+1:]
		all[code] = Text{lowerFirst(r.French), lowerFirst(r.English), lowerFirst(r.Portuguese)}
	}
	return all
})

// lowerFirst knows Latin-1 alone, because the state machine's packages may not use Go's Unicode tables.
func lowerFirst(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if 'A' <= first && first <= 'Z' || 'À' <= first && first <= 'Þ' {
		first += 'a' - 'A'
	}
	return string(first) + text[size:]
}

// Get returns the text of a key, filled in as by Fill. It is zero for an unknown key.
func Get(key string, values ...any) Text { return byKey()[key].Fill(values...) }

// Find returns the text of a code, whose key is the group, a dot and the code. It is zero for a code without a text.
func Find(group string, code any) Text { return byKey()[group+"."+fmt.Sprint(code)] }

// Label returns what the console calls a code, such as a category or an operation, as it stands within a sentence. It is zero for a
// code without a label.
func Label(code any) Text { return labels()[fmt.Sprint(code)] }

// Same returns a text that is the same in all languages.
func Same(text string) Text { return Text{text, text, text} }

// IsZero reports whether there is no text.
func (t Text) IsZero() bool { return t == Text{} }

// In returns the text in "en" or "pt", and in French for any other language.
func (t Text) In(language string) string {
	switch language {
	case "en":
		return t.English
	case "pt":
		return t.Portuguese
	}
	return t.French
}

// Fill puts values in the place of the text's verbs, as fmt.Sprintf does. A value that is a Text goes in in each language.
func (t Text) Fill(values ...any) Text {
	if len(values) == 0 || t.IsZero() {
		return t
	}
	fill := func(language string) string {
		translated := make([]any, len(values))
		for i, value := range values {
			translated[i] = value
			if text, ok := value.(Text); ok {
				translated[i] = text.In(language)
			}
		}
		return fmt.Sprintf(t.In(language), translated...)
	}
	return Text{fill("fr"), fill("en"), fill("pt")}
}

// Join puts sentences one after the other, and leaves out those that are zero.
func Join(sentences ...Text) Text { return join(" ", sentences) }

// List puts commas between words.
func List(words ...Text) Text { return join(", ", words) }

func join(separator string, parts []Text) (all Text) {
	for _, part := range parts {
		if all.IsZero() || part.IsZero() {
			all = cmp.Or(all, part)
			continue
		}
		all.French += separator + part.French
		all.English += separator + part.English
		all.Portuguese += separator + part.Portuguese
	}
	return all
}
