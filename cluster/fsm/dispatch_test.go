package fsm

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"

	"vigie/internal/testkit"
)

// listNames returns the names that pick finds in a source file.
func listNames(t *testing.T, file string, pick func(ast.Node) string) map[string]bool {
	t.Helper()
	f, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
	testkit.Must(t, err)
	names := map[string]bool{}
	for n := range ast.Preorder(f) {
		if name := pick(n); name != "" {
			names[name] = true
		}
	}
	return names
}

// TestEveryKindHasAHandler: a command that decodes but has no case in dispatch would stop every node.
func TestEveryKindHasAHandler(t *testing.T) {
	decoded := listNames(t, "../../watchlist/command/kinds.go", func(n ast.Node) string {
		if decodeAs, ok := n.(*ast.IndexExpr); ok {
			return decodeAs.Index.(*ast.Ident).Name
		}
		return ""
	})
	handled := listNames(t, "dispatch.go", func(n ast.Node) string {
		if c, ok := n.(*ast.CaseClause); ok {
			return c.List[0].(*ast.SelectorExpr).Sel.Name
		}
		return ""
	})
	handled["Group"] = true // apply takes a group apart
	if len(decoded) < len(handled) {
		t.Errorf("%d kinds are decoded and %d handled", len(decoded), len(handled))
	}
	for name := range decoded {
		if !handled[name] {
			t.Errorf("dispatch has no case for command.%s", name)
		}
	}
}
