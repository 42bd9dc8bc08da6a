package repocheck

import (
	"go/ast"
	"go/token"
	"go/types"
	"strconv"
	"strings"
	"testing"
)

// TestFeatureLevelsStandInOneFile: a constant named …Level is a feature level, and those stand in one file, in order.
func TestFeatureLevelsStandInOneFile(t *testing.T) {
	const levelsFile = "watchlist/command/levels.go"
	_, all := sources(t)
	highest := 0
	for _, s := range all {
		if s.test || s.gen {
			continue
		}
		for _, constant := range listLevelConstants(s.ast) {
			name := constant.Names[0].Name
			if s.file != levelsFile {
				t.Errorf("%s: the feature level %s belongs in %s", s.file, name, levelsFile)
				continue
			}
			level, err := strconv.Atoi(types.ExprString(constant.Values[0]))
			if err != nil || level < highest {
				t.Errorf("%s: %s must be a number, and at least the %d before it", s.file, name, highest)
			}
			highest = max(highest, level)
		}
	}
	if highest == 0 {
		t.Errorf("%s has no feature level", levelsFile)
	}
}

// listLevelConstants returns a file's constants of the form `NameLevel uint16 = VALUE`.
func listLevelConstants(file *ast.File) []*ast.ValueSpec {
	var levels []*ast.ValueSpec
	for _, d := range file.Decls {
		block, ok := d.(*ast.GenDecl)
		if !ok || block.Tok != token.CONST {
			continue
		}
		for _, spec := range block.Specs {
			constant := spec.(*ast.ValueSpec)
			subject, hasSuffix := strings.CutSuffix(constant.Names[0].Name, "Level")
			if hasSuffix && subject != "" && types.ExprString(constant.Type) == "uint16" {
				levels = append(levels, constant)
			}
		}
	}
	return levels
}
