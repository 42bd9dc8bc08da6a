package stop

import (
	"log/slog"
	"os"
	"strconv"
	"time"

	"vigie/internal/durable"
)

const (
	// placesEpoch is the Unix time from which local places are counted, two a second. They then lie above every replicated place at the
	// same index, and are of a similar size on all nodes.
	placesEpoch = 1_700_000_000
	// reservedPlaces is how many places one write of the file covers.
	reservedPlaces = 4096
)

// placeCounter gives out the places of local records. They keep rising after a restart: a client that resumes from a place of the earlier
// run would never hear of a record that this run has put below it. The clock does not ensure that, since a busy second takes many places.
type placeCounter struct {
	path string
	log  *slog.Logger
	last uint32
	// reserved is what the file holds. No run has given out a higher place.
	reserved uint32
}

// openPlaceCounter goes on after the places that the file at path reserves. Without a readable file it goes by the clock alone.
func openPlaceCounter(path string, log *slog.Logger) *placeCounter {
	c := &placeCounter{path: path, log: log}
	text, _ := os.ReadFile(path)
	if reserved, err := strconv.ParseUint(string(text), 10, 31); err == nil {
		c.last, c.reserved = uint32(reserved), uint32(reserved)
	}
	return c
}

// takePlace returns a place above all earlier ones.
func (c *placeCounter) takePlace(now time.Time) uint32 {
	byClock := uint32(2 * max(now.Unix()-placesEpoch, 1<<20))
	c.last = max(c.last, byClock) + 1
	if c.last > c.reserved {
		c.reserved = c.last + reservedPlaces
		if err := durable.WriteFile(c.path, strconv.AppendUint(nil, uint64(c.reserved), 10), 0o600); err != nil {
			c.log.Warn("a program that follows the records must read them anew after the next start", "error", err)
		}
	}
	return c.last
}
