package api

import (
	"time"

	"vigie/api/client"
	"vigie/api/internal/search"
	"vigie/watchlist/mrz"
)

// DescribeScan converts the reading of a picture as the operation scanMrz answers it. It fails as mrz.ParseAt does.
func DescribeScan(scan mrz.Scan, now time.Time) (client.MrzScan, error) {
	return search.DescribeScan(scan, now)
}
