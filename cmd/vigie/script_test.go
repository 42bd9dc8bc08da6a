package main

import (
	"os"
	"slices"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"vigie/node/search"
)

// update rewrites the expected outputs in testdata/script:
// VIGIE_UPDATE_SCRIPTS=1 go test -run TestScripts ./cmd/vigie
var update = os.Getenv("VIGIE_UPDATE_SCRIPTS") != ""

func TestMain(m *testing.M) {
	if slices.Contains(os.Args, search.WorkerCommand) { // A script's command starts this program as its face worker.
		main()
	}
	testscript.Main(m, map[string]func(){"vigie": main})
}

// TestScripts runs the command line as a user would; each file in
// testdata/script is one story.
func TestScripts(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir: "testdata/script", UpdateScripts: update, RequireUniqueNames: true,
		Setup: func(e *testscript.Env) error {
			e.Setenv("HOME", e.WorkDir) // no context file of the user
			return nil
		},
	})
}
