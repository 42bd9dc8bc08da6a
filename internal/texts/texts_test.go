package texts

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var verbs = regexp.MustCompile(`%(\[\d\])?[-+.0-9]*[a-zA-Z%]`)

// sources is what the program's files say, tests aside.
type sources struct {
	// quoted has every string of the Go code, and every word of the templates, the contract and the calibration.
	quoted map[string]bool
	// prose is the strings and the contract as one text.
	prose strings.Builder
	// groups has the first arguments of Find, and calls the calls of Get whose key is constant.
	groups map[string]bool
	calls  []*ast.CallExpr
}

// joinLiteral returns the value of a string literal, or of a sum of them, and "" for any other expression.
func joinLiteral(e ast.Node) string {
	if sum, ok := e.(*ast.BinaryExpr); ok && joinLiteral(sum.X) != "" && joinLiteral(sum.Y) != "" {
		return joinLiteral(sum.X) + joinLiteral(sum.Y)
	}
	if literal, ok := e.(*ast.BasicLit); ok && literal.Kind == token.STRING {
		text, _ := strconv.Unquote(literal.Value)
		return text
	}
	return ""
}

func (s *sources) noteNode(n ast.Node) bool {
	if text := joinLiteral(n); text != "" {
		s.quoted[strings.Trim(text, " =")] = true
		s.prose.WriteString(text + "\n")
	}
	if call, ok := n.(*ast.CallExpr); ok && len(call.Args) > 0 && joinLiteral(call.Args[0]) != "" {
		switch types.ExprString(call.Fun) {
		case "texts.Get":
			s.calls = append(s.calls, call)
		case "texts.Find":
			s.groups[joinLiteral(call.Args[0])] = true
		}
	}
	return true
}

func (s *sources) readFile(path string, d fs.DirEntry, err error) error {
	switch {
	case err != nil:
		return err
	case d.IsDir() && slices.Contains([]string{".git", "node_modules", "var", "testdata", "benchmarks"}, d.Name()):
		return fs.SkipDir
	case strings.HasSuffix(path, ".tmpl") || d.Name() == "openapi.yaml" || d.Name() == "calibration.json":
		text, err := os.ReadFile(path)
		s.prose.Write(text)
		for _, word := range regexp.MustCompile(`\w+`).FindAllString(string(text), -1) {
			s.quoted[word] = true
		}
		return err
	case strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") && !strings.HasSuffix(path, ".gen.go"):
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err == nil {
			ast.Inspect(file, s.noteNode)
		}
		return err
	}
	return nil
}

// isUsed reports whether the program can ask for a row: by its key, by a code of its group, or by its English.
func (s *sources) isUsed(r row) bool {
	group, code, _ := strings.Cut(r.key, ".")
	code, _, _ = strings.Cut(code, "=")
	switch {
	case s.quoted[r.key]:
		return true
	case r.key == "weak name": // The command line puts it together from a name's kind.
		return true
	case group == "settings": // A setting has a label and a help, and its section a heading.
		return s.quoted[strings.TrimSuffix(code, ".help")] || strings.Contains(s.prose.String(), "\n"+code+".")
	case r.key == r.English:
		// A node may put its sentence together from parts, so the longest run of plain words must do.
		parts := regexp.MustCompile(verbs.String()+`|[:;,.] |\.$`).Split(r.key, -1)
		longest := slices.MaxFunc(parts, func(a, b string) int { return len(a) - len(b) })
		return strings.Contains(s.prose.String(), strings.TrimSpace(longest))
	}
	// A code may be a prefix and another code, such as ended_ and lifted.
	prefix, rest, _ := strings.Cut(code, "_")
	return s.groups[group] && (s.quoted[code] || s.quoted[prefix+"_"] && s.quoted[rest])
}

func TestNoKeyIsMissingOrUnused(t *testing.T) {
	s := &sources{quoted: map[string]bool{}, groups: map[string]bool{}}
	if err := filepath.WalkDir("../..", s.readFile); err != nil || len(s.calls) == 0 {
		t.Fatalf("%d calls were found: %v", len(s.calls), err)
	}
	for _, call := range s.calls {
		key := joinLiteral(call.Args[0])
		text, given := Get(key), len(call.Args)-1
		if wanted := len(verbs.FindAllString(text.French, -1)); text.IsZero() || given > 0 && given != wanted {
			t.Errorf("%s is missing, or does not take %d values", key, given)
		}
	}
	groups := map[string]bool{}
	for key := range byKey() {
		groups[key[:max(0, strings.LastIndex(key, "."))]] = true
	}
	for group := range s.groups {
		if !groups[group] {
			t.Errorf("the group %s is missing", group)
		}
	}
	for _, r := range readRows("*.tsv") {
		if !s.isUsed(r) {
			t.Errorf("%q is unused", r.key)
		}
	}
}

func TestEveryRowIsWhole(t *testing.T) {
	seen := map[string]bool{}
	for _, r := range append(readRows("*.tsv"), readRows("console/*.tsv")...) {
		cells := []string{r.French, r.English, r.Portuguese}
		if strings.HasPrefix(r.key, "court") {
			cells = cells[:1] // A court file is in French.
		} else if strings.HasPrefix(r.key, "reason.") {
			cells = cells[1:] // The matcher gives the French.
		}
		for _, cell := range cells {
			takesSameValues := slices.Equal(verbs.FindAllString(cell, -1), verbs.FindAllString(cells[0], -1))
			if cell == "" || strings.Contains(cell, "\t") || !takesSameValues {
				t.Errorf("%s: %q does not fit %q", r.key, cell, cells[0])
			}
		}
		if seen[r.key] {
			t.Errorf("%s stands twice", r.key)
		}
		seen[r.key] = true
	}
	for _, r := range readRows("console/*.tsv") {
		if label := Label(r.key[strings.LastIndex(r.key, ".")+1:]); !label.IsZero() && !strings.EqualFold(label.French, r.French) {
			t.Errorf("%s has the code of another label", r.key)
		}
	}
}

func Example() {
	grounds := List(Label("interview"), Label("unheard"), Label("fingerprints"))
	fmt.Println(Join(Text{}, Find("ending", "expired"), Get("compared.objection", grounds)).In("pt"))
	// Output: A ficha expirou. apesar de entrevista, impressões digitais
}
