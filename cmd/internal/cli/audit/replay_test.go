package audit

import (
	"strings"
	"testing"

	"vigie/api/client"
)

func TestReplayTable(t *testing.T) {
	r := &client.Replay{
		AsOfIndex: 7, OldestIndex: 3, Threshold: 0.6912345678901234, ThresholdSource: "min_score", Calibration: "v1",
		GallerySize: 50, Notice: "A lead.",
		Candidates: []client.ReplayCandidate{
			{Rank: 1, EntryId: "SEN-1", FaceId: "f-1", Score: 0.7000000000000001, Llr: 4.1, Status: "withdrawn"},
		}, Truncated: true,
	}
	var b strings.Builder
	writeReplay(&b, r)
	for _, want := range []string{
		"1\tSEN-1\tf-1\t0.7000000000000001\t+4.1\twithdrawn", "As of index 7", "from index 3 on", "0.6912345678901234 (as given)",
		"raise --limit", "A lead.",
	} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("no %q in:\n%s", want, b.String())
		}
	}
	b.Reset()
	writeReplay(&b, &client.Replay{AsOfIndex: 7, ThresholdSource: "fmr", Fmr: 1e-6})
	if !strings.Contains(b.String(), "No face of the list as of index 7") || !strings.Contains(b.String(), "of FMR 1e-06") {
		t.Errorf("empty:\n%s", b.String())
	}
}
