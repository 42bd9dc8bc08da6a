package replica

import (
	"fmt"
	"io"
	"log/slog"

	"github.com/hashicorp/go-hclog"
)

// slogSink passes raft's warnings and errors on to slog.
type slogSink struct {
	to      *slog.Logger
	repeats *repeatFilter
}

// NewLogger returns a logger for raft that passes on warnings and errors, and limits repeats about one peer.
func NewLogger(to *slog.Logger) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Name: "raft", Level: hclog.Off, Output: io.Discard})
	l.RegisterSink(slogSink{to, &repeatFilter{seen: map[string]repeat{}}})
	return l
}

// ignoredWarning is logged whenever raft lists its snapshots while one is being written. Abandoned temporary snapshots
// are removed at the start.
const ignoredWarning = "found temporary snapshot"

// Accept implements hclog.SinkAdapter.
func (s slogSink) Accept(name string, level hclog.Level, msg string, args ...any) {
	if level < hclog.Warn || level == hclog.Off || msg == ignoredWarning {
		return
	}
	dropped, write := s.repeats.allow(msg, args)
	if !write {
		return
	}
	attrs := []any{"part", name}
	if dropped > 0 {
		attrs = append(attrs, "repeated", dropped)
	}
	log := s.to.Error
	if level == hclog.Warn {
		log = s.to.Warn
	}
	log(msg, append(attrs, formatArgs(args)...)...)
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
