package eval

import (
	"testing"
	"time"
)

func TestSummarise(t *testing.T) {
	var d []time.Duration
	for i := 100; i >= 1; i-- {
		d = append(d, time.Duration(i)*time.Millisecond)
	}
	got := Summarise(d)
	want := Latency{Count: 100, P50: 50, P95: 95, P99: 99, Max: 100}
	if got != want {
		t.Errorf("Summarise = %+v, want %+v", got, want)
	}
	if (Summarise(nil) != Latency{}) {
		t.Error("nothing measured must give zeros")
	}
}
