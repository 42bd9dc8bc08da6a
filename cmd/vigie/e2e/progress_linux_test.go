//go:build e2e

package e2e

import (
	"context"
	"encoding/pem"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/sys/unix"
)

// watchedCommand is a command that runs on a terminal, and what it has shown so far.
type watchedCommand struct {
	t      *testing.T
	cmd    *exec.Cmd
	screen *os.File
	shown  []byte
}

func (c *cli) startOnTerminal(t *testing.T, args ...string) *watchedCommand {
	keyboard, terminal := openTerminal(t)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(func() {
		cancel()
		_ = keyboard.Close()
	})
	cmd := exec.CommandContext(ctx, vigieBinary(t), args...)
	cmd.Stdout, cmd.Stderr = terminal, terminal
	for name, value := range c.env {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	must(t, cmd.Start())
	must(t, terminal.Close())
	return &watchedCommand{t: t, cmd: cmd, screen: keyboard}
}

// await reads until the terminal has shown a pattern.
func (w *watchedCommand) await(pattern string) {
	w.t.Helper()
	piece := make([]byte, 4096)
	for wanted := regexp.MustCompile(pattern); !wanted.Match(w.shown); {
		n, err := w.screen.Read(piece)
		if w.shown = append(w.shown, piece[:n]...); err != nil {
			w.t.Fatalf("the command has ended without showing %s:\n%q", pattern, w.shown)
		}
	}
}

// interruptAt sends Ctrl-C's signal once the terminal has shown a pattern.
func (w *watchedCommand) interruptAt(pattern string) *watchedCommand {
	w.t.Helper()
	w.await(pattern)
	must(w.t, w.cmd.Process.Signal(os.Interrupt))
	return w
}

// finish checks the exit code, and returns what stays on the screen with single spaces between the words.
func (w *watchedCommand) finish(want int) string {
	w.t.Helper()
	rest, _ := io.ReadAll(w.screen) // Reading ends with an error once the command has ended.
	_ = w.cmd.Wait()
	var stays []string
	for line := range strings.SplitSeq(string(w.shown)+string(rest), "\r\n") {
		stays = append(stays, strings.Fields(line[strings.LastIndex(line, "\r")+1:])...)
	}
	text := strings.Join(stays, " ")
	w.t.Logf("%q\n%s", w.shown, text)
	if code := w.cmd.ProcessState.ExitCode(); code != want || strings.Contains(text, "\x1b[K") {
		w.t.Fatalf("exit %d, want %d and no line of progress left:\n%q", code, want, text)
	}
	return text
}

// heldWay is a way to a node. flags make a command take it.
type heldWay struct {
	flags   []string
	isHeld  atomic.Bool
	release func()
}

// holdRequests lets so many of the chosen writes pass. It holds the others until release is called, or drops them with the test.
func (o *listOffice) holdRequests(t *testing.T, passing int32, pattern string) *heldWay {
	node, err := url.Parse(o.nodes.URL(0))
	must(t, err)
	proxy := httputil.NewSingleHostReverseProxy(node)
	proxy.Transport, proxy.ErrorLog = o.nodes.Client().Transport, slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
	held, release := context.WithCancel(t.Context())
	way := &heldWay{release: release}
	chosen, count := regexp.MustCompile(pattern), new(atomic.Int32)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if chosen.MatchString(r.URL.Path) && !strings.Contains(r.URL.RawQuery, "dry_run=true") && count.Add(1) > passing {
			way.isHeld.Store(true)
			<-held.Done()
		}
		if t.Context().Err() == nil {
			proxy.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	caFile := filepath.Join(t.TempDir(), "ca.pem")
	must(t, os.WriteFile(caFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600))
	way.flags = []string{"--server", server.URL, "--ca", caFile, "--key", o.nodes.Admin.Key}
	return way
}

// TestE2ELongWorkShowsItsProgressAndCanBeInterrupted holds each command in the middle of its work, so that no step depends on speed.
func TestE2ELongWorkShowsItsProgressAndCanBeInterrupted(t *testing.T) {
	t.Parallel()
	const size = 600
	o, dir := newListOffice(t), t.TempDir()
	var rows []string
	for i := range size {
		rows = append(rows, fmt.Sprintf("Ali XA%c%cO;%d-03-17;A0%d;D-%d;", 'A'+i/26, 'A'+i%26, 1950+i%40, 1937461+i*7919, i))
	}
	importList := o.makeEdition("mbour", rows...)
	change := []string{"entry", "edit-many", "--all", "--add-releasable-to", "GMB", "--reason", "an agreement"}

	t.Run("import", func(t *testing.T) {
		run := o.startOnTerminal(t, append(o.holdRequests(t, 1, `/imports/.+/entries$`).flags, importList...)...)
		shown := run.interruptAt(`sending lines \[=* +\] [1-9]\d*/600, (\d+/s, )?\w+ left`).finish(exitFailure)
		o.has(shown, "STOPPED before the end.", "interrupted", "Run the same command again")
	})
	o.ok(importList...)
	if count := countEntries(t, o.nodes); count != size {
		t.Fatalf("%d entries after the second run", count)
	}

	t.Run("edit-many", func(t *testing.T) {
		way := o.holdRequests(t, 1, `/changes$`)
		run := o.startOnTerminal(t, append(way.flags, change...)...)
		run.await(`changing the entries \[=+ +\] [1-9]\d*/600`)
		until(t, patience, "no second write is on its way", way.isHeld.Load)
		run.interruptAt("").await("Waiting for the write")
		way.release()
		first := run.finish(exitFailure)
		var changed int
		_, err := fmt.Sscanf(regexp.MustCompile(`\d+ changed`).FindString(first), "%d", &changed)
		must(t, err)
		o.has(first, "Undo it", "Run the same command again for the rest.")
		rest := o.startOnTerminal(t, change...).finish(exitOK)
		o.has(rest, fmt.Sprintf("%d changed, %d already so", size-changed, changed))
		if changed >= size || strings.Contains(first+rest, "SEN-") {
			t.Errorf("the first run was not stopped, or a result is no summary:\n%s\n%s", first, rest)
		}
	})

	t.Run("export", func(t *testing.T) {
		way := o.holdRequests(t, 0, `/exports$`).flags
		export := append(way, "export", "--format", "csv", "--to", filepath.Join(dir, "list.csv"), "--reason", "a review")
		o.has(o.startOnTerminal(t, export...).interruptAt(`exporting \d+s`).finish(exitFailure), "interrupted No file was written.")
	})

	t.Run("restore", func(t *testing.T) {
		own := t.TempDir()
		key, file, pipe := filepath.Join(own, "key"), filepath.Join(own, "backup"), filepath.Join(own, "pipe")
		recipient := regexp.MustCompile(`age1\w+`).FindString(o.ok("backup", "key", "--out", key))
		o.ok("backup", "--config", filepath.Join(o.nodes.Dir(0), "vigie.yaml"), "--to", file, "--recipient", recipient)
		whole, err := os.ReadFile(file)
		must(t, err)
		must(t, unix.Mkfifo(pipe, 0o600))
		source, err := os.OpenFile(pipe, os.O_RDWR, 0)
		must(t, err)
		defer source.Close()
		go func() { _, _ = source.Write(whole[:len(whole)-1]) }() // The last byte never comes.
		run := o.startOnTerminal(t, "restore", pipe, "--identity", key, "--reason", "a drill", "--name", "spare", "--config",
			filepath.Join(dir, "vigie.yaml"), "--data-dir", filepath.Join(dir, "data"), "--context", filepath.Join(dir, "context.json"))
		o.has(run.interruptAt(`restoring [\d.]+ MB`).finish(exitFailure), "interrupted Nothing was restored.")
		_ = os.Remove(filepath.Join(dir, "data", "lock"))
		_ = os.Remove(filepath.Join(dir, "data")) // It stays if the restore has left anything in it.
	})
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("interrupted commands have left %v (%v)", left, err)
	}
}
