package upstream

import (
	"context"

	"vigie/watchlist"
)

// Import is ImportWithPhotos that keeps no photos.
func Import(ctx context.Context, c Cluster, origin watchlist.Country, actor string, file []byte) error {
	_, err := ImportWithPhotos(ctx, c, origin, actor, file, nil)
	return err
}
