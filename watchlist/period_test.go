package watchlist

import (
	"testing"
	"time"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"30d": 720 * time.Hour, "5y": 43800 * time.Hour, "60m": time.Hour, "30": 0, "1.5y": 0, "-3d": 0, "300y": 0, "6mo": 0,
	} {
		if got, err := ParsePeriod(text); got != want || (err != nil) != (want == 0) {
			t.Errorf("%s: %v, %v", text, got, err)
		}
	}
}

func TestOnlyAShortRetentionIsImplausible(t *testing.T) {
	for ended, warns := range map[time.Duration]bool{0: false, time.Hour: true, 6 * day: true, 7 * day: false} {
		if got := WarnOfRetention(ended).English; (got != "") != warns {
			t.Errorf("%v: %q", ended, got)
		}
	}
}
