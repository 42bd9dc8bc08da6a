package replica

import (
	"context"
	"fmt"
	"io"
	"log"
	"log/slog"

	"github.com/hashicorp/go-hclog"
)

// raftLogger adapts slog to raft's logger. Messages below level are dropped before they are formatted.
type raftLogger struct {
	to      *slog.Logger
	name    string
	args    []any
	level   hclog.Level
	repeats *repeatFilter
}

var _ hclog.Logger = (*raftLogger)(nil)

// NewLogger returns a logger for raft that passes on warnings and errors, and limits repeats about one peer.
func NewLogger(to *slog.Logger) hclog.Logger {
	return &raftLogger{to: to, name: "raft", level: hclog.Warn, repeats: &repeatFilter{seen: map[string]repeat{}}}
}

// ignoredWarning is logged whenever raft lists its snapshots while one is being written. Abandoned temporary snapshots
// are removed at the start.
const ignoredWarning = "found temporary snapshot"

// Log implements hclog.Logger.
func (l *raftLogger) Log(level hclog.Level, msg string, args ...any) {
	if level < l.level || level == hclog.Off || msg == ignoredWarning {
		return
	}
	dropped, write := l.repeats.allow(msg, args)
	if !write {
		return
	}
	attrs := append([]any{"part", l.name}, l.args...)
	if dropped > 0 {
		attrs = append(attrs, "repeated", dropped)
	}
	l.to.Log(context.Background(), slogLevel(level), msg, append(attrs, formatArgs(args)...)...)
}

// formatArgs expands hclog's lazy formats and stringers for slog.
func formatArgs(args []any) []any {
	out := make([]any, len(args))
	for i, a := range args {
		switch v := a.(type) {
		case hclog.Format:
			if len(v) > 0 {
				if f, ok := v[0].(string); ok {
					out[i] = fmt.Sprintf(f, v[1:]...)
				}
			}
		case fmt.Stringer:
			out[i] = v.String()
		default:
			out[i] = a
		}
	}
	return out
}

func slogLevel(l hclog.Level) slog.Level {
	switch l {
	case hclog.Trace, hclog.Debug:
		return slog.LevelDebug
	case hclog.Info:
		return slog.LevelInfo
	case hclog.Warn:
		return slog.LevelWarn
	default:
		return slog.LevelError
	}
}

// Trace implements hclog.Logger.
func (l *raftLogger) Trace(msg string, args ...any) { l.Log(hclog.Trace, msg, args...) }

// Debug implements hclog.Logger.
func (l *raftLogger) Debug(msg string, args ...any) { l.Log(hclog.Debug, msg, args...) }

// Info implements hclog.Logger.
func (l *raftLogger) Info(msg string, args ...any) { l.Log(hclog.Info, msg, args...) }

// Warn implements hclog.Logger.
func (l *raftLogger) Warn(msg string, args ...any) { l.Log(hclog.Warn, msg, args...) }

// Error implements hclog.Logger.
func (l *raftLogger) Error(msg string, args ...any) { l.Log(hclog.Error, msg, args...) }

// IsTrace implements hclog.Logger.
func (l *raftLogger) IsTrace() bool { return l.level <= hclog.Trace }

// IsDebug implements hclog.Logger.
func (l *raftLogger) IsDebug() bool { return l.level <= hclog.Debug }

// IsInfo implements hclog.Logger.
func (l *raftLogger) IsInfo() bool { return l.level <= hclog.Info }

// IsWarn implements hclog.Logger.
func (l *raftLogger) IsWarn() bool { return l.level <= hclog.Warn }

// IsError implements hclog.Logger.
func (l *raftLogger) IsError() bool { return l.level <= hclog.Error }

// ImpliedArgs implements hclog.Logger.
func (l *raftLogger) ImpliedArgs() []any { return l.args }

// With implements hclog.Logger.
func (l *raftLogger) With(args ...any) hclog.Logger {
	c := *l
	c.args = append(append([]any(nil), l.args...), formatArgs(args)...)
	return &c
}

// Name implements hclog.Logger.
func (l *raftLogger) Name() string { return l.name }

// Named implements hclog.Logger.
func (l *raftLogger) Named(name string) hclog.Logger { return l.ResetNamed(l.name + "." + name) }

// ResetNamed implements hclog.Logger.
func (l *raftLogger) ResetNamed(name string) hclog.Logger {
	c := *l
	c.name = name
	return &c
}

// SetLevel implements hclog.Logger; the level is fixed.
func (l *raftLogger) SetLevel(hclog.Level) {}

// GetLevel implements hclog.Logger.
func (l *raftLogger) GetLevel() hclog.Level { return l.level }

// StandardLogger implements hclog.Logger.
func (l *raftLogger) StandardLogger(*hclog.StandardLoggerOptions) *log.Logger {
	return slog.NewLogLogger(l.to.Handler(), slog.LevelWarn)
}

// StandardWriter implements hclog.Logger.
func (l *raftLogger) StandardWriter(o *hclog.StandardLoggerOptions) io.Writer {
	return l.StandardLogger(o).Writer()
}
