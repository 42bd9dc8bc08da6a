package main

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"vigie/cmd/internal/cli"
	"vigie/internal/testkit"
)

// runner runs vigie in-process.
type runner struct {
	t   *testing.T
	env map[string]string
}

func (c *runner) run(ctx context.Context, stdin string, args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	code = Run(ctx, args, strings.NewReader(stdin), &out, &errs, func(k string) string { return c.env[k] })
	return code, out.String(), errs.String()
}

// ok runs a command that must succeed.
func (c *runner) ok(args ...string) string {
	c.t.Helper()
	code, out, errs := c.run(c.t.Context(), "", args...)
	if code != cli.ExitOK {
		c.t.Fatalf("vigie %s: exit %d\n%s%s", strings.Join(args, " "), code, out, errs)
	}
	return out
}

// fails runs a command that must fail with a code and say something.
func (c *runner) fails(code int, want string, args ...string) {
	c.t.Helper()
	got, out, errs := c.run(c.t.Context(), "", args...)
	if got != code || !strings.Contains(out+errs, want) {
		c.t.Errorf("vigie %s: exit %d, want %d and %q\n%s%s", strings.Join(args, " "), got, code, want, out, errs)
	}
}

// has fails the test when text lacks one of the words.
func (c *runner) has(text string, words ...string) {
	c.t.Helper()
	for _, w := range words {
		if !strings.Contains(text, w) {
			c.t.Errorf("no %q in:\n%s", w, text)
		}
	}
}

var readFile = testkit.ReadFile
