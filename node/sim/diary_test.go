package sim

import (
	"io"
	"log/slog"
	"os"
	"strings"
	"sync"
	"time"
)

// diaryLines is how much of what the nodes logged a failed seed shows.
const diaryLines = 400

// diary keeps the last lines that the nodes of a run logged. A seed fixes the faults, not
// the order in which goroutines meet: a failure may not come back, and must explain itself.
type diary struct {
	mu    sync.Mutex
	lines []string
}

// Write implements io.Writer for a log that writes line by line.
func (d *diary) Write(line []byte) (int, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.lines = append(d.lines, strings.TrimSpace(string(line))); len(d.lines) > diaryLines {
		d.lines = d.lines[1:]
	}
	return len(line), nil
}

// logger writes to the diary, with the time since the run began. With VIGIE_TEST_LOG set
// everything goes to standard error too.
func (c *simulation) logger(i int) *slog.Logger {
	to, level := io.Writer(&c.diary), slog.LevelInfo
	if os.Getenv("VIGIE_TEST_LOG") != "" {
		to, level = io.MultiWriter(to, os.Stderr), slog.LevelDebug
	}
	short := func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey && a.Value.Kind() == slog.KindTime {
			return slog.Duration("at", a.Value.Time().Sub(c.history.start).Round(time.Millisecond))
		}
		return a
	}
	return slog.New(slog.NewTextHandler(to, &slog.HandlerOptions{Level: level, ReplaceAttr: short})).With("sim", i)
}
