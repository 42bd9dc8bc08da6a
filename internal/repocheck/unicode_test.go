package repocheck

import (
	"go/ast"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// liveImport and liveCall match what reads Unicode tables that change with the Go release.
	liveImport = regexp.MustCompile(`^(unicode$|golang\.org/x/(text|net)/)`)
	liveCall   = regexp.MustCompile(`^((strings|bytes)\.(To(Lower|Upper|Title)(Special)?|Title|EqualFold|Fields|FieldsSeq|TrimSpace)|` +
		`strconv\.((Append)?Quote(Rune)?(ToGraphic)?|IsPrint|IsGraphic)|fmt\.[FS]?[sS]can.*)$`)
	// liveLiteral matches the classes and the case folding of regular expressions, and the verbs that escape what is not printable.
	liveLiteral = regexp.MustCompile(`\\[pP][{A-Z]|\(\?[msU]*i|%#?q|%#[Uv]`)

	// inputReaders are files that read what people type. They may use Go's tables, and apply may not use their functions.
	inputReaders = []string{"watchlist/docnum/digits.go", "watchlist/docnum/read.go", "watchlist/docnum/words.go"}
)

// TestApplyReadsNoLiveUnicodeTables checks the state machine and every package of ours that it imports.
func TestApplyReadsNoLiveUnicodeTables(t *testing.T) {
	fset, all := sources(t)
	all = slices.DeleteFunc(all, func(s source) bool { return s.test })
	reached, readers := listImported(all, "cluster/fsm"), listReaderFunctions(all)
	if !slices.Contains(reached, "watchlist/docnum") || !readers["docnum.Digits"] {
		t.Fatalf("the rule has lost its way: packages %v, functions %v", reached, readers)
	}
	for _, s := range all {
		if !slices.Contains(reached, s.dir) || slices.Contains(inputReaders, s.file) {
			continue
		}
		ast.Inspect(s.ast, func(n ast.Node) bool {
			live := false
			switch n := n.(type) {
			case *ast.ImportSpec:
				live = liveImport.MatchString(strings.Trim(n.Path.Value, `"`))
			case *ast.BasicLit:
				live = liveLiteral.MatchString(n.Value)
			case *ast.SelectorExpr:
				pkg, ok := n.X.(*ast.Ident)
				live = ok && (liveCall.MatchString(pkg.Name+"."+n.Sel.Name) || readers[pkg.Name+"."+n.Sel.Name])
			case *ast.CallExpr:
				name, ok := n.Fun.(*ast.Ident)
				live = ok && readers[s.ast.Name.Name+"."+name.Name]
			}
			if live {
				t.Errorf("%s reads Unicode tables that differ between Go releases: use watchlist/frozen", fset.Position(n.Pos()))
			}
			return true
		})
	}
}

// listImported returns a folder and those of this module that it imports, directly or not.
func listImported(all []source, dir string) []string {
	reached := []string{dir}
	for i := 0; i < len(reached); i++ {
		for _, s := range all {
			for _, im := range s.ast.Imports {
				p, ours := strings.CutPrefix(strings.Trim(im.Path.Value, `"`), module+"/")
				if ours && s.dir == reached[i] && !slices.Contains(reached, p) {
					reached = append(reached, p)
				}
			}
		}
	}
	return reached
}

// listReaderFunctions returns the functions of inputReaders, each with its package's name.
func listReaderFunctions(all []source) map[string]bool {
	names := map[string]bool{}
	for _, s := range all {
		for _, d := range s.ast.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && slices.Contains(inputReaders, s.file) {
				names[s.ast.Name.Name+"."+f.Name.Name] = true
			}
		}
	}
	return names
}
