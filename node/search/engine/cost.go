package engine

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/prometheus/procfs"

	"vigie/matcher/face"
	"vigie/watchlist"
)

// Cost is what a node's face worker takes on this machine: the median time of a photo, and its peak memory.
type Cost struct {
	Millis    int64  `json:"photo_ms,omitempty"`
	Megabytes uint64 `json:"memory_mb,omitempty"`
}

// MeasureCost encodes photos one by one in a sandboxed process of its own, with the models of o.
func MeasureCost(ctx context.Context, o face.Options, photos [][]byte) (Cost, error) {
	worker, err := StartEncoder(o.ModelDir, o.Second, o.Workers)
	if err != nil {
		return Cost{}, err
	}
	defer worker.Close()
	var times []time.Duration
	for _, photo := range photos {
		began := time.Now()
		if _, _, err := worker.Extract(ctx, watchlist.Photo{Bytes: photo}); err == nil {
			times = append(times, time.Since(began))
		}
	}
	if len(times) == 0 {
		return Cost{}, errors.New("the worker encoded none of the photos")
	}
	process, err := procfs.NewProc(worker.PID())
	if err != nil {
		return Cost{}, err
	}
	status, err := process.NewStatus()
	slices.Sort(times)
	return Cost{Millis: times[len(times)/2].Milliseconds(), Megabytes: status.VmHWM / 1e6}, err
}
