package search

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/prometheus/procfs"

	"vigie/matcher/face"
	"vigie/watchlist"
)

// EngineCost is what a node's face worker takes on this machine: the median time of a photo, and its peak memory.
type EngineCost struct {
	Millis    int64  `json:"photo_ms,omitempty"`
	Megabytes uint64 `json:"memory_mb,omitempty"`
}

// MeasureCost encodes photos one by one in a sandboxed process of its own, with the models of o.
func MeasureCost(ctx context.Context, o face.Options, photos [][]byte) (EngineCost, error) {
	worker, err := StartEncoder(o.ModelDir, o.Second, o.Workers)
	if err != nil {
		return EngineCost{}, err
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
		return EngineCost{}, errors.New("the worker encoded none of the photos")
	}
	process, err := procfs.NewProc(worker.PID())
	if err != nil {
		return EngineCost{}, err
	}
	status, err := process.NewStatus()
	slices.Sort(times)
	return EngineCost{Millis: times[len(times)/2].Milliseconds(), Megabytes: status.VmHWM / 1e6}, err
}
