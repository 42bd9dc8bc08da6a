package cli

import (
	"testing"
	"time"
)

func TestProgressHasATrueRate(t *testing.T) {
	for _, tc := range []struct {
		stage   stage
		elapsed time.Duration
		want    string
	}{
		{stage{}, 3 * time.Second, "work 3s"},
		{stage{done: 256, total: 1024}, time.Microsecond, "work [===         ] 256/1024, 0s"},
		{stage{done: 256, total: 1024}, 2 * time.Second, "work [===         ] 256/1024, 128/s, 7s left"},
		{stage{done: 600, total: 1200, before: 500}, 10 * time.Second, "work [======      ] 600/1200, 10/s, 1m1s left"},
		{stage{done: 1, total: 4}, 10 * time.Second, "work [===         ] 1/4, 31s left"},
		{stage{done: 5, total: 4}, 2 * time.Second, "work [============] 5/4, 2/s, 2s"},
		{stage{done: 3e6, isBytes: true}, 2 * time.Second, "work 3.0 MB, 1.5 MB/s, 2s"},
	} {
		tc.stage.what, tc.stage.language = "work", English
		if got := tc.stage.describe(tc.elapsed); got != tc.want {
			t.Errorf("%q, want %q", got, tc.want)
		}
	}
}
