package cli

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/internal/hint"
	"vigie/internal/texts"
)

func TestLanguageFollowsFlagAndLocale(t *testing.T) {
	for _, tc := range []struct {
		flag, all, messages, lang string
		want                      Language
	}{
		{want: English},
		{lang: "fr_SN.UTF-8", want: French},
		{lang: "fr_SN.UTF-8", messages: "pt", want: Portuguese},
		{lang: "fr_SN.UTF-8", messages: "pt", all: "C.UTF-8", want: English},
		{all: "fr.UTF-8", flag: "en", want: English},
		{lang: "frr_DE", want: English},
	} {
		locale := map[string]string{"LC_ALL": tc.all, "LC_MESSAGES": tc.messages, "LANG": tc.lang}
		if got := (&Env{lang: tc.flag, Getenv: func(name string) string { return locale[name] }}).Language(); got != tc.want {
			t.Errorf("%+v gives %s", tc, got)
		}
	}
}

var verbs = regexp.MustCompile(`%[-+.0-9]*[a-zA-Z%]`)

// joinLiteral returns the value of a string literal, or of a sum of them, and "" for any other expression.
func joinLiteral(e ast.Expr) string {
	if sum, ok := e.(*ast.BinaryExpr); ok && joinLiteral(sum.X) != "" && joinLiteral(sum.Y) != "" {
		return joinLiteral(sum.X) + joinLiteral(sum.Y)
	}
	if literal, ok := e.(*ast.BasicLit); ok && literal.Kind == token.STRING {
		text, _ := strconv.Unquote(literal.Value)
		return text
	}
	return ""
}

// inspectSources visits every node of the Go files that match the patterns, tests aside.
func inspectSources(t *testing.T, visit func(ast.Node), patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		files, _ := filepath.Glob(pattern)
		if len(files) == 0 {
			t.Fatalf("no file is named %s", pattern)
		}
		for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(file, func(n ast.Node) bool { visit(n); return true })
		}
	}
}

func TestEveryPrintedTextIsTranslated(t *testing.T) {
	// translated says how many of a method's first arguments it translates.
	translated := map[string]int{
		"Text": 1, "Word": 1, "Tell": 1, "Rowf": 1, "Field": 1, "writeDetail": 1, "Fieldf": 2, "formatIf": 2, "Head": 99,
		"OptionalField": 1,
	}
	word := regexp.MustCompile(`[a-zA-Z]`)
	hasPlainWriter := false // A function that takes a plain writer prints English only.
	inspectSources(t, func(n ast.Node) {
		if function, ok := n.(*ast.FuncDecl); ok {
			hasPlainWriter = strings.Contains(types.ExprString(function.Type), "w io.Writer")
		}
		call, ok := n.(*ast.CallExpr)
		if !ok {
			return
		}
		name := types.ExprString(call.Fun)
		method, isMethod := call.Fun.(*ast.SelectorExpr)
		var printed []ast.Expr
		if strings.HasSuffix(name, "ChooseLabel") && !hasPlainWriter {
			printed = call.Args
		} else if isMethod && types.ExprString(method.X) != "cli" {
			printed = call.Args[:min(len(call.Args), translated[method.Sel.Name])]
		}
		for _, arg := range printed {
			key := strings.TrimSpace(joinLiteral(arg))
			if word.MatchString(verbs.ReplaceAllString(key, "")) && texts.Get(key).IsZero() && texts.Label(key).IsZero() {
				t.Errorf("internal/texts/cli.tsv lacks: %s", key)
			}
		}
	}, "*.go", "list/*.go", "search/*.go")
}

func TestEveryCodeIsWorded(t *testing.T) {
	shown := []string{
		"Action", "AlertCondition", "AlertOverrideState", "AlertOverrideInputStep", "CandidateBand", "Category", "DocumentStatus", "DocumentType",
		"EntryChangeOperation", "EntryStatus", "EvidenceKind", "EvidenceSide", "FieldGroup", "Ground", "HitReportDirection", "Measure",
		"MrzCheckStatus", "ReportStatus", "Role", "SafetyWarning", "Verdict",
	}
	forConstants := func(check func(name, kind, code string)) func(ast.Node) {
		return func(n ast.Node) {
			if c, ok := n.(*ast.ValueSpec); ok && len(c.Values) == 1 && joinLiteral(c.Values[0]) != "" {
				kind, _ := c.Type.(*ast.Ident)
				check(c.Names[0].Name, kind.String(), joinLiteral(c.Values[0]))
			}
		}
	}
	word := regexp.MustCompile(`^(Rule|Flag|Component|Face|Stage)[A-Z]`)
	inspectSources(t, forConstants(func(name, kind, code string) {
		if (slices.Contains(shown, kind) || word.MatchString(name)) && texts.Get(code).IsZero() && texts.Label(code).IsZero() {
			t.Errorf("internal/texts/cli.tsv lacks: %s", code)
		}
	}), "../../../api/client/client.gen.go", "../../../watchlist/names/similarity.go", "../../../watchlist/quality.go",
		"../../../watchlist/probe.go", "../../../matcher/face/extract.go", "../../../matcher/face/second.go")
	reason := regexp.MustCompile(`^(Code|Cue)[A-Z]`)
	inspectSources(t, forConstants(func(name, _, code string) {
		if reason.MatchString(name) && (English.wordReason(code) == "" || Portuguese.wordReason(code) == "") {
			t.Errorf("internal/texts/reason.tsv lacks: %s", code)
		}
	}), "../../../matcher/*.go", "../../../matcher/score/*.go")
}

func TestAnErrorHasOneLanguage(t *testing.T) {
	refusal := func(p client.Problem) error { return &ProblemError{p} }
	tooLong := client.Problem{Status: 422, Title: "A rule is broken"}
	tooLong.Errors = []client.FieldProblem{{Pointer: "/a", Detail: "at most 9 characters"}}
	advised := client.Problem{Status: 422, Title: "New title", Advice: client.Advice{Fr: "Approchez.", En: "Come closer."}}
	hinted := hint.Wrap(refusal(advised), "A new hint.")
	for want, err := range map[string]error{
		"vigie: le nœud répond 422 Une règle n'est pas respectée\n  /a : au plus 9 caractères\n": refusal(tooLong),
		"vigie: le nœud répond 422\n  Approchez.\n":                                              refusal(advised),
		"vigie: the node says 422 New title\n  Come closer.\nA new hint.\n":                      hinted,
	} {
		var out strings.Builder
		env := &Env{Err: &out, lang: "fr", Getenv: func(string) string { return "" }}
		if env.Exit(Translated(Group("hit", "", "")), err); out.String() != want {
			t.Errorf("got %q, want %q", out.String(), want)
		}
		out.Reset()
		if env.Exit(Group("status", "", ""), err); !strings.HasPrefix(out.String(), "vigie: the node says") {
			t.Errorf("a command in English fails with %q", out.String())
		}
	}
}
