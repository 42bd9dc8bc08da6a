package vigie_test

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

const fallbacksFile = "api/fallbacks.go"

// listBackendInterfaces returns the interfaces that a node may implement for the API, each with those that it embeds.
func listBackendInterfaces(all []source) map[string][]string {
	embeds := map[string][]string{}
	for _, s := range all {
		if s.test || (s.dir != "internal/backend" && s.dir != "api/auth") {
			continue
		}
		for node := range ast.Preorder(s.ast) {
			spec, ok := node.(*ast.TypeSpec)
			if !ok {
				continue
			}
			if members, ok := spec.Type.(*ast.InterfaceType); ok {
				embeds[spec.Name.Name] = listEmbedded(members)
			}
		}
	}
	return embeds
}

func listEmbedded(members *ast.InterfaceType) []string {
	names := []string{}
	for _, member := range members.Methods.List {
		if len(member.Names) == 0 {
			names = append(names, trimPackage(member.Type))
		}
	}
	return names
}

// TestHandlersNeverAskWhatTheirNodeCanDo: no part of the API asserts an interface of the backend, or compares one with nil.
func TestHandlersNeverAskWhatTheirNodeCanDo(t *testing.T) {
	fset, all := sources(t)
	interfaces := listBackendInterfaces(all)
	var handlers []source
	for _, s := range all {
		if !s.test && (under(s.dir, "api/internal") || s.file == "api/handlers.go") {
			handlers = append(handlers, s)
		}
	}
	isPart := listBackendFields(handlers, interfaces)
	if !isPart["Thefts"] {
		t.Fatalf("the handlers' parts of the backend were not found: %v", isPart)
	}
	for _, s := range handlers {
		receiver := ""
		for node := range ast.Preorder(s.ast) {
			switch x := node.(type) {
			case *ast.FuncDecl:
				if x.Recv != nil && len(x.Recv.List[0].Names) > 0 {
					receiver = x.Recv.List[0].Names[0].Name
				}
			case *ast.TypeAssertExpr:
				_, isUnnamed := x.Type.(*ast.InterfaceType)
				if x.Type != nil && (isUnnamed || interfaces[trimPackage(x.Type)] != nil) {
					t.Errorf("%s: use a complete interface of internal/backend, with a fallback in %s", fset.Position(x.Pos()), fallbacksFile)
				}
			case *ast.BinaryExpr:
				isNilCheck := (x.Op == token.EQL || x.Op == token.NEQ) && types.ExprString(x.Y) == "nil"
				isOwnField := strings.HasPrefix(types.ExprString(x.X), receiver+".")
				if isNilCheck && isOwnField && isPart[trimPackage(x.X)] {
					t.Errorf("%s: %s is never nil; its fallback belongs in %s", fset.Position(x.Pos()), trimPackage(x.X), fallbacksFile)
				}
			}
		}
	}
}

// listBackendFields returns the names of the exported struct fields that hold an interface of the backend.
func listBackendFields(files []source, interfaces map[string][]string) map[string]bool {
	names := map[string]bool{}
	for _, s := range files {
		for node := range ast.Preorder(s.ast) {
			field, ok := node.(*ast.Field)
			if !ok || !strings.HasPrefix(types.ExprString(field.Type), "backend.") || interfaces[trimPackage(field.Type)] == nil {
				continue
			}
			for _, name := range field.Names {
				names[name.Name] = name.IsExported()
			}
		}
	}
	return names
}

// TestBackendIsCheckedAtCompileTime: the compiler checks the node that ships against every interface that has a fallback.
func TestBackendIsCheckedAtCompileTime(t *testing.T) {
	const wiringFile = "cmd/internal/server/api.go"
	fset, all := sources(t)
	interfaces := listBackendInterfaces(all)
	isChecked := map[string]bool{}
	var picked []ast.Expr
	for _, s := range all {
		for node := range ast.Preorder(s.ast) {
			if x, ok := node.(*ast.SelectorExpr); ok && s.file == wiringFile {
				isChecked[x.Sel.Name] = true
				for _, embedded := range interfaces[x.Sel.Name] {
					isChecked[embedded] = true
				}
			}
			if x, ok := node.(*ast.IndexExpr); ok && s.file == fallbacksFile && types.ExprString(x.X) == "pick" {
				picked = append(picked, x.Index)
			}
			// The compiler checks the types of the fields of api.Deps without help.
			if x, ok := node.(*ast.Field); ok && s.file == "api/deps.go" {
				isChecked[trimPackage(x.Type)] = true
			}
		}
	}
	if len(picked) < 37 {
		t.Fatalf("found only %d fallbacks in %s", len(picked), fallbacksFile)
	}
	for _, typ := range picked {
		if !isChecked[trimPackage(typ)] {
			t.Errorf("%s: make %s part of a complete interface, or check it in %s", fset.Position(typ.Pos()), trimPackage(typ), wiringFile)
		}
	}
}

func trimPackage(typ ast.Expr) string {
	name := types.ExprString(typ)
	return name[strings.LastIndex(name, ".")+1:]
}
