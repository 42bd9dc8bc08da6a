package config

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"os"
	"regexp"

	"github.com/coreos/go-systemd/v22/journal"
)

// Logger returns a logger that writes to w in the configured format, from the configured level up.
func (c Log) Logger(w io.Writer) *slog.Logger {
	var level slog.Level
	if err := level.UnmarshalText([]byte(c.Level)); err != nil {
		level = slog.LevelInfo // Load has checked the level.
	}
	opt := &slog.HandlerOptions{Level: level}
	if c.Format == "text" {
		return slog.New(slog.NewTextHandler(AddPriorities(w), opt))
	}
	return slog.New(slog.NewJSONHandler(AddPriorities(w), opt))
}

// AddPriorities returns w, unless w is standard error and leads to systemd's journal. Then each line gets the prefix from which the
// journal takes its priority: that of a log record's level, and that of an error for any other text.
func AddPriorities(w io.Writer) io.Writer {
	if isJournal, _ := journal.StderrIsJournalStream(); isJournal && w == io.Writer(os.Stderr) {
		return priorityWriter{w}
	}
	return w
}

// recordLevel finds the level of a record in both formats. It follows the time, so no message can pass for it.
var recordLevel = regexp.MustCompile(`^(?:time=\S+ level=|\{"time":"[^"]+","level":")(DEBUG|INFO|WARN)`)

var priorities = map[string]journal.Priority{"DEBUG": journal.PriDebug, "INFO": journal.PriInfo, "WARN": journal.PriWarning}

// priorityWriter expects whole lines in each write.
type priorityWriter struct{ w io.Writer }

func (p priorityWriter) Write(text []byte) (int, error) {
	priority := journal.PriErr
	if found := recordLevel.FindSubmatch(text); found != nil {
		priority = priorities[string(found[1])]
	}
	var prefixed []byte
	for line := range bytes.Lines(text) {
		prefixed = fmt.Appendf(prefixed, "<%d>%s", priority, line)
	}
	if _, err := p.w.Write(prefixed); err != nil {
		return 0, err
	}
	return len(text), nil
}
