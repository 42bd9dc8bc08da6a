package repocheck

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// The repository's own rules, checked from the sources alone so that every
// build tag is covered.

const module = "vigie"

// floors lists the top-level folders from the lowest up. A folder imports only those on lower floors, and its own packages.
var floors = [][]string{
	{"internal"}, {"watchlist"}, {"cluster"}, {"index", "models"}, {"matcher"}, {"node"}, {"api"}, {"benchmarks"}, {"cmd"},
}

// apiArrows lists, per package of api/internal, the others that it may import. No subject imports another subject.
var apiArrows = map[string][]string{
	"wire":    {},
	"request": {"wire"},
	"access":  {"wire", "request"},
	"preview": apiShared,
	"account": apiShared, "audit": apiShared, "feed": apiShared, "list": apiShared, "search": apiShared, "stop": apiShared,
	"upkeep": apiShared,
}

var apiShared = []string{"wire", "request", "access"}

// soleImporters says which folders alone may import a package, and why.
var soleImporters = []struct {
	imported string
	folders  []string
	why      string
}{
	{"github.com/blevesearch/", []string{"index/text"}, "bleve serves the search by text, and nothing on the way of a match (ADR 0013)"},
	{"github.com/minio/", []string{"node/upkeep/backup", "cmd/vigie/e2e"}, "S3 is used with given keys alone, in one place"},
	{"github.com/Kagami/go-face", []string{"matcher/face/dlib"}, "the only C++ on untrusted pixels"},
	{"github.com/yalue/onnxruntime_go", []string{"matcher/face/onnx"}, "the runtime's library is loaded in one place"},
	{
		"C",
		[]string{
			"matcher/face/dlib", "matcher/face/jp2", "matcher/face/heif", "matcher/face/pdf", "matcher/face/rows", "cmd/internal/cli/testbuild",
		},
		"everything else builds without cgo",
	},
	{"github.com/labstack/echo", []string{"api"}, "the move to echo v5 stays a one-package change"},
	{
		"github.com/hashicorp/raft",
		[]string{"cluster", "node/upkeep", "benchmarks/clusterbench"},
		"consensus stays in the cluster; upkeep checks and repairs its log, and a benchmark holds it against raft alone",
	},
	{"github.com/spf13/cobra", []string{"cmd/internal/cli", "cmd/vigie"}, "server code has no command line"},
	{"vigie/cmd/internal/cli", []string{"cmd/internal/cli", "cmd/vigie"}, "commands call the server, never the other way round"},
	{"vigie/benchmarks", []string{"benchmarks"}, "benchmarks are not shipped"},
	{"vigie/matcher/eval", []string{"matcher/eval", "benchmarks", "cmd/internal/cli/eval"}, "a node runs no evaluation code"},
	{"log", []string{"cluster"}, "logs go through an injected slog.Logger; raft's own logger wants one"},
	{"math/rand", nil, "math/rand/v2 draws better"},
	{
		"math/rand/v2",
		[]string{"benchmarks", "matcher/eval", "index/indextest", "cmd/internal/cli/demo", "matcher/ocr/ocrtest"},
		"secrets need crypto/rand, and Apply must be deterministic",
	},
}

// pureImports lists what the pure packages may import besides the standard
// library and their own module's packages.
var pureImports = map[string][]string{
	"watchlist":                {},
	"watchlist/country":        {"golang.org/x/text/"},
	"watchlist/docnum":         {},
	"watchlist/mrz":            {"golang.org/x/text/"},
	"watchlist/names":          {"golang.org/x/text/", "github.com/mozillazg/go-unidecode"},
	"watchlist/command":        {"github.com/fxamacker/cbor/"},
	"watchlist/sharing":        {"github.com/fxamacker/cbor/"},
	"watchlist/sheet":          {"golang.org/x/text/", "github.com/xuri/excelize/", "github.com/richardlehane/mscfb", "golang.org/x/net/html"},
	"watchlist/cell":           {"golang.org/x/text/"},
	"watchlist/roster":         {},
	"watchlist/object":         {"github.com/nyaruka/phonenumbers"},
	"watchlist/stop/lifecycle": {},
	"watchlist/stop/stopview":  {},
	"watchlist/feed":           {"github.com/fxamacker/cbor/", "github.com/klauspost/compress/", "github.com/transparency-dev/merkle/", "golang.org/x/mod/sumdb/note"},
}

var programs = []string{"cmd/vigie", "cmd/internal/cli/testbuild", "cmd/internal/testlog", "benchmarks/cmd"}

// bannedCalls lists calls that a folder must not make.
var bannedCalls = []struct {
	folders []string
	except  []string
	pkg     string
	names   []string
	why     string
}{
	{
		[]string{"cluster/fsm", "matcher/score", "watchlist"},
		nil, "time",
		[]string{"Now", "Since", "Until"},
		"the clock would differ between nodes",
	},
	{[]string{""}, append([]string{"models/cmd"}, programs...), "os", []string{"Exit"}, "only main may end the process"},
	{[]string{""}, programs, "fmt", []string{"Print", "Printf", "Println"}, "libraries don't talk to the terminal"},
}

type source struct {
	dir, file string
	test, gen bool
	ast       *ast.File
	lines     int
}

func under(dir, folder string) bool {
	return folder == "" || dir == folder || strings.HasPrefix(dir, folder+"/")
}

var fileSet = token.NewFileSet()

// parseSources reads the tree once for all tests.
var parseSources = sync.OnceValues(func() ([]source, error) {
	var all []source
	err := filepath.WalkDir(".", func(p string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			switch d.Name() {
			case ".git", "node_modules", "var", "bin", "testdata", "tools":
				return filepath.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(p, ".go") {
			return nil
		}
		b, err := os.ReadFile(p)
		if err != nil {
			return err
		}
		f, err := parser.ParseFile(fileSet, p, b, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		all = append(all, source{
			dir: path.Dir(filepath.ToSlash(p)), file: filepath.ToSlash(p),
			test: strings.HasSuffix(p, "_test.go"), gen: ast.IsGenerated(f),
			ast: f, lines: strings.Count(string(b), "\n"),
		})
		return nil
	})
	return all, err
})

func sources(t *testing.T) (*token.FileSet, []source) {
	t.Helper()
	all, err := parseSources()
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 20 {
		t.Fatalf("only %d Go files found: is the test run from the root?", len(all))
	}
	return fileSet, all
}

func TestImportArrows(t *testing.T) {
	_, all := sources(t)
	for _, s := range all {
		for _, im := range s.ast.Imports {
			p := strings.Trim(im.Path.Value, `"`)
			if !s.test {
				checkArrow(t, s, p)
				checkAPIArrow(t, s, p)
				checkPure(t, s, p)
			}
		}
	}
}

func TestSoleImporters(t *testing.T) {
	_, all := sources(t)
	for _, s := range all {
		for _, im := range s.ast.Imports {
			p := strings.Trim(im.Path.Value, `"`)
			for _, r := range soleImporters {
				if s.test && strings.HasPrefix(p, "math/rand") {
					continue
				}
				// The tests of services put raft's log entries into a state machine, or simulate its disk and network.
				if s.test && under(s.dir, "node") && (p == "log" || strings.HasPrefix(p, "github.com/hashicorp/raft")) {
					continue
				}
				// There it is the oracle of the tests.
				if s.test && s.dir == "index/name" && strings.HasPrefix(p, "github.com/blevesearch/") {
					continue
				}
				// Tests may take fixtures and result pages from the benchmarks.
				if s.test && (r.imported == "vigie/benchmarks" || r.imported == "vigie/matcher/eval") {
					continue
				}
				if (p == r.imported || strings.Contains(r.imported, ".") && strings.HasPrefix(p, r.imported) ||
					under(r.imported, module) && under(p, r.imported)) &&
					!slices.ContainsFunc(r.folders, func(f string) bool { return under(s.dir, f) }) {
					t.Errorf("%s imports %s, which only %v may: %s", s.file, p, r.folders, r.why)
				}
			}
		}
	}
}

func checkArrow(t *testing.T, s source, p string) {
	t.Helper()
	rest, ours := strings.CutPrefix(p, module+"/")
	if !ours {
		return
	}
	from, _, _ := strings.Cut(s.dir, "/")
	to, _, _ := strings.Cut(rest, "/")
	switch floor := findFloor(from); {
	case floor < 0:
		t.Errorf("%s lies in a folder without a floor", s.file)
	case from != to && findFloor(to) >= floor:
		t.Errorf("%s imports %s, which lies on no lower floor", s.file, p)
	case rest == from && s.dir != from && (from == "cluster" || from == "node") && !under(s.dir, "cluster/clustertest"):
		t.Errorf("%s imports %s: the parts of a node never see the Node", s.file, p)
	}
}

func findFloor(folder string) int {
	return slices.IndexFunc(floors, func(floor []string) bool { return slices.Contains(floor, folder) })
}

func checkAPIArrow(t *testing.T, s source, p string) {
	t.Helper()
	from, inside := strings.CutPrefix(s.dir, "api/internal/")
	to, isPart := strings.CutPrefix(p, module+"/api/internal/")
	switch allowed, known := apiArrows[from]; {
	case !inside && isPart && s.dir != "api":
		t.Errorf("%s imports %s, which only the root of api may", s.file, p)
	case !inside:
	case !known:
		t.Errorf("%s lies in a package without arrows", s.file)
	case p == module+"/api":
		t.Errorf("%s imports %s: the parts of the API never see the Server", s.file, p)
	case isPart && !slices.Contains(allowed, to):
		t.Errorf("%s imports %s: the arrow %s -> %s is not drawn", s.file, p, from, to)
	}
}

func checkPure(t *testing.T, s source, p string) {
	t.Helper()
	allowed, pure := pureImports[s.dir]
	first, _, _ := strings.Cut(p, "/")
	if !pure || !strings.Contains(first, ".") {
		return
	}
	if !slices.ContainsFunc(allowed, func(a string) bool { return strings.HasPrefix(p, a) }) {
		t.Errorf("%s imports %s: %s is pure", s.file, p, s.dir)
	}
}

func TestBannedCalls(t *testing.T) {
	fset, all := sources(t)
	for _, s := range all {
		if s.test {
			continue
		}
		for _, b := range bannedCalls {
			if !slices.ContainsFunc(b.folders, func(f string) bool { return under(s.dir, f) }) ||
				slices.ContainsFunc(b.except, func(f string) bool { return under(s.dir, f) }) {
				continue
			}
			ast.Inspect(s.ast, func(n ast.Node) bool {
				sel, ok := n.(*ast.SelectorExpr)
				if !ok {
					return true
				}
				if x, ok := sel.X.(*ast.Ident); ok && x.Name == b.pkg && slices.Contains(b.names, sel.Sel.Name) {
					t.Errorf("%s: %s.%s: %s", fset.Position(n.Pos()), b.pkg, sel.Sel.Name, b.why)
				}
				return true
			})
		}
	}
}

func TestOnePackageDoc(t *testing.T) {
	_, all := sources(t)
	docs := map[string][]string{}
	for _, s := range all {
		if s.test || s.dir == "." {
			continue
		}
		if _, ok := docs[s.dir]; !ok {
			docs[s.dir] = nil
		}
		if s.ast.Doc != nil && !s.gen {
			docs[s.dir] = append(docs[s.dir], path.Base(s.file))
		}
	}
	for dir, files := range docs {
		if !slices.Equal(files, []string{"doc.go"}) {
			t.Errorf("%s: the package comment belongs in doc.go alone, found in %v", dir, files)
		}
	}
}

// TestInvariantsAreGuarded checks that the tests named in the docs exist.
func TestInvariantsAreGuarded(t *testing.T) {
	_, all := sources(t)
	have := map[string]bool{}
	for _, s := range all {
		for _, d := range s.ast.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && s.test {
				have[f.Name.Name] = true
			}
		}
	}
	for _, file := range []string{"docs/reference/invariants.md", "PRIVACY.md"} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		named := namedTest.FindAllStringSubmatch(string(text), -1)
		if len(named) < 15 {
			t.Errorf("%s: only %d tests are named", file, len(named))
		}
		for _, n := range named {
			if !have[n[1]] {
				t.Errorf("%s names %s, which does not exist", file, n[1])
			}
		}
	}
}

// TestLegalRequirementsAreListed: PRIVACY.md has a row for each of the thirty, in order,
// with a test or the word "Open".
func TestLegalRequirementsAreListed(t *testing.T) {
	text, err := os.ReadFile("PRIVACY.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile(`(?m)^\| L(\d+) \|.*$`).FindAllStringSubmatch(string(text), -1)
	if len(rows) != 30 {
		t.Fatalf("%d rows, want 30", len(rows))
	}
	for i, row := range rows {
		if row[1] != strconv.Itoa(i+1) {
			t.Errorf("row %d is L%s", i+1, row[1])
		}
		if !strings.Contains(row[0], "`Test") && !strings.Contains(row[0], "**Open") {
			t.Errorf("L%s has no test and is not said to be open", row[1])
		}
	}
}

func TestSizes(t *testing.T) {
	fset, all := sources(t)
	for _, s := range all {
		if s.gen {
			continue
		}
		if s.lines > 700 {
			t.Errorf("%s has %d lines, 700 are allowed", s.file, s.lines)
		}
		for _, d := range s.ast.Decls {
			f, ok := d.(*ast.FuncDecl)
			if !ok || s.test || f.Body == nil {
				continue
			}
			if n := fset.Position(f.End()).Line - fset.Position(f.Pos()).Line; n > 90 && !isFlatSwitch(f.Body) {
				t.Errorf("%s: %s has %d lines, 90 are allowed", fset.Position(f.Pos()), f.Name.Name, n)
			}
			if f.Name.Name == "init" && f.Recv == nil {
				t.Errorf("%s: no init functions", fset.Position(f.Pos()))
			}
		}
	}
}

// TestMainAndNodeStaySmall: new code belongs in a package of its subject.
func TestMainAndNodeStaySmall(t *testing.T) {
	_, all := sources(t)
	mainLines, clusterFiles := 0, 0
	for _, s := range all {
		switch {
		case s.test:
		case under(s.dir, "cmd/vigie"):
			mainLines += s.lines
		case s.dir == "cluster":
			clusterFiles++
		}
	}
	if mainLines > 200 {
		t.Errorf("cmd/vigie has %d lines outside tests, 200 are allowed", mainLines)
	}
	if clusterFiles > 36 {
		t.Errorf("the root of cluster has %d files outside tests, 36 are allowed", clusterFiles)
	}
	methods := countMethods(all, func(s source) bool { return s.dir == "cluster" && !s.test })["cluster.Node"]
	if methods == 0 || methods > 90 {
		t.Errorf("cluster.Node has %d methods; 1 to 90 are allowed", methods)
	}
}

// countMethods counts the methods that the chosen files declare, by "FOLDER.TYPE".
func countMethods(all []source, chosen func(source) bool) map[string]int {
	methods := map[string]int{}
	for _, s := range all {
		if !chosen(s) {
			continue
		}
		for _, d := range s.ast.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Recv != nil {
				name, _, _ := strings.Cut(strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*"), "[")
				methods[s.dir+"."+name]++
			}
		}
	}
	return methods
}

// TestAPITypesStaySmall: a type with more methods has more than one job.
func TestAPITypesStaySmall(t *testing.T) {
	_, all := sources(t)
	methods := countMethods(all, func(s source) bool { return !s.gen && !s.test && under(s.dir, "api") })
	if methods["api.Server"] == 0 {
		t.Fatal("the methods of api.Server were not found")
	}
	for typ, n := range methods {
		if n > 70 {
			t.Errorf("%s has %d methods, 70 are allowed", typ, n)
		}
	}
}

// isFlatSwitch reports whether a function is one switch with at most three statements around it.
// Such a function reads like a table, however long it is.
func isFlatSwitch(body *ast.BlockStmt) bool {
	return len(body.List) <= 4 && slices.ContainsFunc(body.List, func(s ast.Stmt) bool {
		switch s.(type) {
		case *ast.SwitchStmt, *ast.TypeSwitchStmt:
			return true
		}
		return false
	})
}

// TestNothingBuiltIsTracked: a tracked link, or a file of var/ or bin/, replaces or
// removes what a checkout has there: models, builds, other checkouts' by a link.
func TestNothingBuiltIsTracked(t *testing.T) {
	if _, err := os.Stat(".git"); err != nil {
		t.Skip("no checkout of git")
	}
	out, err := exec.CommandContext(t.Context(), "git", "ls-files", "--stage", "-z").Output()
	if err != nil {
		t.Fatal(err)
	}
	files := strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00")
	if len(files) < 100 {
		t.Fatalf("only %d tracked files", len(files))
	}
	for _, f := range files {
		about, name, _ := strings.Cut(f, "\t")
		if !strings.HasPrefix(about, "100") {
			t.Errorf("%s is tracked and no plain file (%s)", name, about)
		}
		for _, folder := range []string{"var", "bin", "benchmarks/out", "api/console/pages/app", "cmd/internal/cli/demo/pages/app"} {
			if under(name, folder) {
				t.Errorf("%s is tracked; .gitignore keeps %s out", name, folder)
			}
		}
	}
}

func TestShapes(t *testing.T) {
	fset, all := sources(t)
	for _, s := range all {
		if s.gen || s.test {
			continue
		}
		if s.ast.Name.Name == "util" || s.ast.Name.Name == "utils" {
			t.Errorf("%s: no package is named util", s.file)
		}
		ast.Inspect(s.ast, func(n ast.Node) bool {
			switch x := n.(type) {
			case *ast.StructType:
				for _, f := range x.Fields.List {
					if sel, ok := f.Type.(*ast.SelectorExpr); ok && sel.Sel.Name == "Context" {
						if id, ok := sel.X.(*ast.Ident); ok && id.Name == "context" {
							t.Errorf("%s: no context in a struct", fset.Position(f.Pos()))
						}
					}
				}
			}
			return true
		})
	}
}

func TestExportedNamesAreDocumented(t *testing.T) {
	fset, all := sources(t)
	for _, s := range all {
		if s.gen || s.test || s.ast.Name.Name == "main" {
			continue
		}
		for _, d := range s.ast.Decls {
			switch x := d.(type) {
			case *ast.FuncDecl:
				if x.Name.IsExported() && x.Doc == nil && exportedReceiver(x) {
					t.Errorf("%s: %s has no doc comment", fset.Position(x.Pos()), x.Name.Name)
				}
			case *ast.GenDecl:
				checkGenDocs(t, fset, x)
			}
		}
	}
}

func exportedReceiver(f *ast.FuncDecl) bool {
	if f.Recv == nil {
		return true
	}
	typ := f.Recv.List[0].Type
	if star, ok := typ.(*ast.StarExpr); ok {
		typ = star.X
	}
	id, ok := typ.(*ast.Ident)
	return !ok || id.IsExported()
}

func checkGenDocs(t *testing.T, fset *token.FileSet, d *ast.GenDecl) {
	t.Helper()
	for _, spec := range d.Specs {
		switch x := spec.(type) {
		case *ast.TypeSpec:
			if x.Name.IsExported() && d.Doc == nil && x.Doc == nil {
				t.Errorf("%s: type %s has no doc comment", fset.Position(x.Pos()), x.Name.Name)
			}
		case *ast.ValueSpec:
			for _, n := range x.Names {
				if n.IsExported() && d.Doc == nil && x.Doc == nil && x.Comment == nil {
					t.Errorf("%s: %s has no doc comment", fset.Position(n.Pos()), n.Name)
				}
			}
		}
	}
}
