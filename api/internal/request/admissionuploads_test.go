package request

import (
	"bytes"
	"io"
	"testing"
)

func TestUploadRoom(t *testing.T) {
	type body struct {
		account string
		counted int64
		fits    bool
	}
	for name, bodies := range map[string][]body{
		"one account leaves a quarter":   {{"gate", 60, true}, {"gate", 60, true}, {"gate", 1, false}, {"officer", 40, true}},
		"two accounts leave it too":      {{"a", 60, true}, {"b", 60, true}, {"a", 9, false}, {"b", 9, false}, {"officer", 40, true}},
		"an officer sends two photos":    {{"gate", 120, true}, {"officer", 5, true}, {"officer", 5, true}},
		"a full room takes small bodies": {{"a", 80, true}, {"b", 80, true}, {"c", 1, false}, {"c", 0, true}},
		"a lone body may be larger":      {{"a", 500, true}, {"b", 1, false}},
	} {
		room := NewUploadRoom(160)
		for _, declaresLength := range []bool{true, false} {
			var open []*Upload
			for i, b := range bodies {
				content, declared := make([]byte, FreeBytes+b.counted), int64(-1)
				if declaresLength {
					declared = int64(len(content))
				}
				u := room.Open(b.account, io.NopCloser(bytes.NewReader(content)), declared)
				open = append(open, u)
				if _, err := io.ReadAll(u); (err == nil) != b.fits || u.IsRefused() == b.fits {
					t.Errorf("%s: body %d of declared length %d: %v", name, i, declared, err)
				}
			}
			for _, u := range open {
				u.Release()
			}
			if room.total != 0 || len(room.accounts) != 0 {
				t.Errorf("%s: %d bytes are still counted", name, room.total)
			}
		}
	}
}
