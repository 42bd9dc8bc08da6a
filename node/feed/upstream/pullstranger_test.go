package upstream_test

import (
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"
)

// lines gives each line of a log.
type lines chan string

// Write implements io.Writer.
func (l lines) Write(b []byte) (int, error) {
	select {
	case l <- string(b):
	default:
	}
	return len(b), nil
}

// until waits for a line with all of some words.
func (l lines) until(t *testing.T, words ...string) {
	t.Helper()
	for end := time.After(3 * time.Minute); ; {
		select {
		case line := <-l:
			if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(line, w) }) {
				return
			}
		case <-end:
			t.Fatalf("no line with %q within three minutes", words)
		}
	}
}

// TestPartnerThatRemovedThisCountry: a partner that has removed this country ends every handshake.
// The log says what that means for the list that is held here.
func TestPartnerThatRemovedThisCountry(t *testing.T) {
	mali, sen := newCountry(t, "MLI"), newLone(t)
	_, addr := mali.serve()
	card := mali.border("MLI", addr)
	sen.border("SEN")
	sen.add("SEN", card)
	log := make(lines, 100)
	_, stop := sen.follow(slog.New(slog.NewTextHandler(log, nil)))
	defer stop()
	log.until(t, "it has removed this country or post")
}
