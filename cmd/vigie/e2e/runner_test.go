//go:build e2e

package e2e

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	commandline "vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/root"
)

// The program's exit codes.
const (
	exitOK      = 0
	exitFailure = 1
	exitUsage   = 2
	exitCannot  = 2 // fsck could not check the folder
)

// cli runs vigie as a user would, with the variables in env.
type cli struct {
	t   *testing.T
	env map[string]string
}

func newCLI(t *testing.T, c *clustertest.Cluster) *cli {
	return &cli{t: t, env: map[string]string{"VIGIE_CONTEXT": c.Admin.ContextFile, "HOME": t.TempDir()}}
}

// run runs one command. When ctx ends, the command is interrupted as by Ctrl-C.
func (c *cli) run(ctx context.Context, stdin string, args ...string) (code int, stdout, stderr string) {
	if runsInProcess(c.t, args) {
		return c.runInProcess(ctx, stdin, args...)
	}
	return c.runProcess(ctx, stdin, args...)
}

func (c *cli) runInProcess(ctx context.Context, stdin string, args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	env := &commandline.Env{In: strings.NewReader(stdin), Out: &out, Err: &errs, Getenv: func(name string) string { return c.env[name] }}
	code = root.Run(ctx, env, args)
	return code, out.String(), errs.String()
}

// runProcess is run with a process for the command.
func (c *cli) runProcess(ctx context.Context, stdin string, args ...string) (code int, stdout, stderr string) {
	binary, err := findBinary(c.t)
	if err != nil {
		return -1, "", err.Error()
	}
	var out, errs bytes.Buffer
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(stdin), &out, &errs
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = patience
	// The developer's own context file, credentials and language must not reach the command.
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool {
		return strings.HasPrefix(v, "VIGIE_") || strings.HasPrefix(v, "HOME=") || strings.HasPrefix(v, "XDG_") ||
			strings.HasPrefix(v, "LANG=") || strings.HasPrefix(v, "LC_")
	})
	for name, value := range c.env {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	if err := cmd.Run(); cmd.ProcessState == nil {
		return -1, "", err.Error()
	}
	return cmd.ProcessState.ExitCode(), out.String(), errs.String()
}

// asksForPassword is in the error of a command that needs a fresh proof, and has no password on standard input.
const asksForPassword = "needs your password again"

// runProving runs a command, and gives the password if it is asked for. On a slow machine, any sign-in may be too old for an export.
func (c *cli) runProving(args ...string) (code int, stdout, stderr string) {
	code, stdout, stderr = c.run(c.t.Context(), "", args...)
	if strings.Contains(stderr, asksForPassword) {
		return c.run(c.t.Context(), accountPassword+"\n", args...)
	}
	return code, stdout, stderr
}

// ok runs a command that must succeed, again while a busy machine elects a leader or keeps a node
// from answering: nothing was changed then. A change of the cluster may be asked for twice.
func (c *cli) ok(args ...string) string {
	c.t.Helper()
	for late := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		code, out, errs := c.runProving(args...)
		if code == exitOK {
			return out
		}
		again := strings.Contains(errs, "(no_leader") || strings.Contains(errs, "(member_away") || strings.Contains(errs, "(leader_stays") ||
			args[0] == "cluster" && strings.Contains(errs, "(outcome_unknown")
		if !again || time.Now().After(late) {
			c.t.Fatalf("vigie %s: exit %d and %q\n%s", strings.Join(args, " "), code, errs, out)
		}
	}
}

// fails runs a command that must fail with a code and say something.
func (c *cli) fails(code int, want string, args ...string) {
	c.t.Helper()
	got, out, errs := c.runProving(args...)
	if got != code || !strings.Contains(out+errs, want) {
		// The error stands in the first line, since the summary of a failed run repeats no other.
		c.t.Errorf("vigie %s: exit %d and %q, want %d and %q\n%s", strings.Join(args, " "), got, errs, code, want, out)
	}
}

// until runs a command, which must succeed, until it has said all of the words: what other
// nodes say of themselves comes a moment later.
func (c *cli) until(words []string, args ...string) (out string) {
	c.t.Helper()
	for begin := time.Now(); ; backOff(begin) {
		out = c.ok(args...)
		if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(out, w) }) {
			return out
		}
		if time.Since(begin) > patience {
			c.t.Fatalf("vigie %s: no %q in:\n%s", strings.Join(args, " "), words, out)
		}
	}
}

// has fails the test when text lacks one of the words.
func (c *cli) has(text string, words ...string) {
	c.t.Helper()
	for _, w := range words {
		if !strings.Contains(text, w) {
			c.t.Errorf("no %q in:\n%s", w, text)
		}
	}
}

// get sends a GET request to the server of the user's context file and returns the body of a 200 answer.
func (c *cli) get(path string) []byte {
	c.t.Helper()
	var link linkFile
	must(c.t, json.Unmarshal(readFile(c.t, c.env["VIGIE_CONTEXT"]), &link))
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(link.CA))
	web := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}}
	req, err := http.NewRequestWithContext(c.t.Context(), http.MethodGet, link.Server+path, nil)
	must(c.t, err)
	req.Header.Set("Authorization", "Bearer "+cmp.Or(link.Token, link.Key))
	res, err := web.Do(req)
	must(c.t, err)
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		c.t.Fatalf("GET %s: %d, %v", path, res.StatusCode, err)
	}
	return body
}

// exampleEntry returns the output of `vigie entry example`.
func exampleEntry(t *testing.T) string {
	t.Helper()
	asSpecimen := strings.NewReplacer(`"specimen": false`, `"specimen": true`, `"releasable_to": [],`, "")
	return asSpecimen.Replace((&cli{t: t}).ok("entry", "example"))
}
