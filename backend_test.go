package vigie_test

import (
	"go/ast"
	"go/types"
	"strings"
	"testing"
)

// TestBackendIsCheckedAtCompileTime: the compiler checks the node against every interface that the API finds by type assertion.
func TestBackendIsCheckedAtCompileTime(t *testing.T) {
	const checksFile = "cmd/internal/server/extensions.go"
	fset, all := sources(t)
	isInterface, isChecked := map[string]bool{}, map[string]bool{}
	var asserted []ast.Expr
	for _, s := range all {
		isAPI := under(s.dir, "api") && !s.test && !s.gen
		if !isAPI && s.file != checksFile {
			continue
		}
		for node := range ast.Preorder(s.ast) {
			switch x := node.(type) {
			case *ast.TypeSpec:
				if _, ok := x.Type.(*ast.InterfaceType); ok {
					isInterface[x.Name.Name] = true
				}
			case *ast.TypeAssertExpr:
				if x.Type != nil {
					asserted = append(asserted, x.Type)
				}
			case *ast.ValueSpec:
				if s.file == checksFile {
					isChecked[trimPackage(x.Type)] = true
				}
			}
		}
	}
	if len(asserted) < len(isChecked) || len(isChecked) == 0 {
		t.Fatalf("found %d type assertions and %d checks", len(asserted), len(isChecked))
	}
	for _, typ := range asserted {
		_, isUnnamed := typ.(*ast.InterfaceType)
		isUnchecked := isInterface[trimPackage(typ)] && !isChecked[trimPackage(typ)]
		if isUnnamed || isUnchecked {
			t.Errorf("%s: name this interface in api/internal/backend, and check it in %s", fset.Position(typ.Pos()), checksFile)
		}
	}
}

func trimPackage(typ ast.Expr) string {
	name := types.ExprString(typ)
	return name[strings.LastIndex(name, ".")+1:]
}
