package manifest

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func TestLongTextsAreBounded(t *testing.T) {
	const headers = "Nom;Prénom;Passeport\n"
	long := strings.Repeat("1 ", 16_000)
	for name, c := range map[string]struct {
		file      string
		isRefused bool
	}{
		"one long cell":   {headers + "SOW;Awa;" + long + "\n", false},
		"many long cells": {headers + strings.Repeat("SOW;Awa;"+long+"\n", 5), true},
		"a huge cell":     {headers + "SOW;Awa;" + long + long + "\n", true},
		"a huge value":    {"UNH+1+PAXLST:D:05B:UN'NAD+FL+++" + long + long + ":AWA'UNT+3+1'", true},
	} {
		_, err := Read([]byte(c.file), Options{Today: time.Date(2026, 11, 24, 0, 0, 0, 0, time.UTC)})
		if refusal, _ := errors.AsType[*Error](err); c.isRefused && (refusal == nil || !refusal.TooLarge) || !c.isRefused && err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
