package root

import (
	"io"
	"strings"
	"testing"

	"vigie/cmd/internal/cli"
)

func TestShellCompletesTheWordsOfAFlag(t *testing.T) {
	var out strings.Builder
	env := &cli.Env{Out: &out, Err: io.Discard, Getenv: func(string) string { return "" }}
	code := Run(t.Context(), env, []string{"__complete", "entry", "withdraw", "--kind", ""})
	if code != 0 || !strings.Contains(out.String(), "lifted\n") {
		t.Errorf("exit %d: %s", code, out.String())
	}
}
