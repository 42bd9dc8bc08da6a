package config

import (
	"bytes"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"testing"
)

func TestJournalLinesHaveTheirPriority(t *testing.T) {
	for _, format := range []string{"json", "text"} {
		var out bytes.Buffer
		journal := priorityWriter{&out}
		log := Log{Level: "debug", Format: format}.Logger(journal)
		for _, level := range []slog.Level{slog.LevelDebug, slog.LevelInfo, slog.LevelWarn, slog.LevelError} {
			log.Log(t.Context(), level, "two\nlines", "level", "INFO")
		}
		fmt.Fprint(journal, "vigie: the cause\nthe remedy\n")
		if got := strings.Join(regexp.MustCompile(`(?m)^...`).FindAllString(out.String(), -1), ""); got != "<7><6><4><3><3><3>" {
			t.Errorf("%s:\n%s", format, &out)
		}
	}
}
