//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
)

var shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// documented returns the commands of a page's first shell block that has the given words.
func documented(t *testing.T, page, words string) []string {
	t.Helper()
	for _, block := range shellBlock.FindAllStringSubmatch(string(readFile(t, filepath.Join(repoRoot, page))), -1) {
		if strings.Contains(block[1], words) {
			// The end date of an example must not pass.
			typed := strings.NewReplacer("\\\n", "", "2029-12-31", time.Now().AddDate(3, 0, 0).Format(time.DateOnly)).Replace(block[1])
			return strings.Split(strings.TrimSpace(typed), "\n")
		}
	}
	t.Fatalf("%s has no commands with %q", page, words)
	return nil
}

// terminal is a reader of the manual, who types its commands into a shell in a folder of their own.
type terminal struct {
	*cli
	dir string
}

func newTerminal(t *testing.T) terminal {
	dir := t.TempDir()
	return terminal{&cli{t: t, env: map[string]string{"HOME": dir}}, dir}
}

func (r terminal) command(ctx context.Context, line string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "sh", "-c", strings.Replace(line, "vigie ", `exec "$PROGRAM" `, 1))
	cmd.Dir, cmd.Env = r.dir, []string{"HOME=" + r.dir, "PROGRAM=" + vigieBinary(r.t)}
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	return cmd
}

// typeIn runs a line that must succeed, and returns what it printed.
func (r terminal) typeIn(line string) string {
	r.t.Helper()
	out, err := r.command(r.t.Context(), line).CombinedOutput()
	if err != nil {
		r.t.Fatalf("%s: %v\n%s", line, err, out)
	}
	return string(out)
}

// serve runs a line that starts a node, and waits until the node at api leads or follows. The node stops with the test
// at the latest.
func (r terminal) serve(line, api string) (stop func()) {
	r.t.Helper()
	ctx, cancel := context.WithCancel(r.t.Context())
	cmd, ended := r.command(ctx, line), make(chan struct{})
	var log []byte
	go func() {
		defer close(ended)
		log, _ = cmd.CombinedOutput()
	}()
	stop = func() { cancel(); <-ended }
	r.t.Cleanup(stop)
	until(r.t, patience, "the node does not answer", func() bool {
		select {
		case <-ended:
			r.t.Fatalf("%s ended:\n%s", line, log)
		default:
		}
		code, _, _ := r.run(ctx, "", "user", "list", "--server", "https://"+api)
		return code == exitOK
	})
	return stop
}

// nodeFlags are what a test adds to 'vigie init' and 'vigie join': ports of its own, and no face engine.
func nodeFlags(t *testing.T, api string) string {
	return " --api " + api + " --cluster " + freeAddr(t) + " --set faces.engine=off"
}

// startFromReadme makes and starts a node of a country as the README says, and returns what init printed.
func (r terminal) startFromReadme(country, flags string) string {
	lines, api := documented(r.t, "README.md", "vigie init"), freeAddr(r.t)
	out := r.typeIn(strings.Replace(lines[0], "SEN", country, 1) + nodeFlags(r.t, api) + flags)
	r.serve(lines[1], api)
	r.env["VIGIE_CONTEXT"] = filepath.Join(r.dir, ".config", "vigie", "context.json")
	return out
}

// TestJourneyFirstDay: the README's commands lead from an empty folder to a first lead, and the node knows which steps are done.
func TestJourneyFirstDay(t *testing.T) {
	t.Parallel()
	r := newTerminal(t)
	r.has(r.startFromReadme("SEN", ""), "open https://127.0.0.1:", "one-time password")
	want, out := client.FirstSteps{}, ""
	for _, line := range append([]string{"true"}, documented(t, "README.md", "vigie user add")...) {
		out = r.typeIn(line)
		want.Accounts = want.Accounts || strings.HasPrefix(line, "vigie user add")
		want.List = want.List || strings.HasPrefix(line, "vigie import")
		want.Search = strings.HasPrefix(line, "vigie match")
		var got client.FirstSteps
		must(t, json.Unmarshal(r.get("/v1/first-steps"), &got))
		if got != want {
			t.Errorf("after %s: %+v, want %+v", line, got, want)
		}
	}
	r.has(out, "Mamadou SPECIMEN")

	t.Run("the README's program", func(t *testing.T) {
		if _, err := exec.LookPath("curl"); err != nil {
			loudSkip(t, "curl is not installed")
		}
		var link struct{ Server, Key string }
		must(t, json.Unmarshal(readFile(t, r.env["VIGIE_CONTEXT"]), &link))
		typed, answer, _ := strings.Cut(strings.TrimPrefix(readCodeBlock(t, "README.md", "console"), "$ "), "\n{")
		typed = strings.NewReplacer("https://127.0.0.1:8443", link.Server, "$KEY", link.Key).Replace(typed)
		got := runOutside(t, r.dir, "sh", "-c", typed+" --silent --noproxy '*'")
		for _, pair := range regexp.MustCompile(`"\w+": "[^"]+"`).FindAllString(answer, -1) {
			r.has(got, strings.Replace(pair, ": ", ":", 1))
		}
	})

	t.Run("logins with accents and apostrophes", func(t *testing.T) {
		v := &cli{t: t, env: r.env}
		var added struct {
			Password string `json:"one_time_password"`
		}
		must(t, json.Unmarshal([]byte(v.ok("user", "add", "Aïssatou.N’Diaye", "--post", "N’Djamena", "--json")), &added))
		v.has(v.ok("user", "list"), "aïssatou.n'diaye", "N'Djamena")
		v.fails(exitFailure, "but for accents", "user", "add", "aissatou.n'diaye")
		v.fails(exitFailure, "Latin letters", "user", "add", "\u0430dmin")
		v.ok("user", "passkey", "list", "ai\u0308ssatou.n’diaye")
		_, out, errs := v.run(t.Context(), added.Password+"\na long new password\n", "login", "ai\u0308ssatou.n'diaye")
		v.has(out+errs, "Signed in as aïssatou.n'diaye")
	})
}
