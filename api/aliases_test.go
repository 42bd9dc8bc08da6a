package api_test

import (
	"fmt"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"vigie/api"
)

var ownPackage = regexp.MustCompile(`\b(api|backend|accounts)\.`)

// collectMembers adds the exported fields and methods of every type of this API that typ leads to, one line each.
func collectMembers(typ reflect.Type, lines map[string]bool) {
	switch typ.Kind() {
	case reflect.Map:
		collectMembers(typ.Key(), lines)
		fallthrough
	case reflect.Pointer, reflect.Slice:
		collectMembers(typ.Elem(), lines)
	case reflect.Func:
		for in := range typ.Ins() {
			collectMembers(in, lines)
		}
		for out := range typ.Outs() {
			collectMembers(out, lines)
		}
	}
	if !ownPackage.MatchString(typ.String()) || typ.Name() == "" || lines[typ.Name()] {
		return
	}
	lines[typ.Name()] = true
	add := func(name string, member reflect.Type) {
		lines[fmt.Sprint(typ.Name(), ".", name, " ", ownPackage.ReplaceAllString(member.String(), ""))] = true
		collectMembers(member, lines)
	}
	if typ.Kind() == reflect.Interface {
		lines[fmt.Sprint(typ.Name(), " has ", typ.NumMethod(), " methods")] = true
		for m := range typ.Methods() {
			add(m.Name, m.Type)
		}
		return
	}
	if typ.Kind() != reflect.Struct {
		return
	}
	for f := range typ.Fields() {
		if f.IsExported() {
			add(f.Name, f.Type)
		}
	}
	for m, bound := range reflect.New(typ).Methods() {
		add(m.Name, bound.Type())
	}
}

// TestAliasedTypesKeepTheirMembers: apidiff does not look into a type that has moved to another package, so the members
// that those types had before are listed in a file. A struct may gain members. An interface may not, because programs
// implement it.
func TestAliasedTypesKeepTheirMembers(t *testing.T) {
	t.Parallel()
	have := map[string]bool{}
	collectMembers(reflect.TypeFor[func(api.Deps, api.SignIn, api.ObstacleFinder)](), have)
	released, err := os.ReadFile("testdata/members.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(released)) {
		if !have[strings.TrimSpace(line)] {
			t.Errorf("api has lost %s", line)
		}
	}
}
