package audit

import (
	"context"

	"vigie/watchlist"
)

// Appender makes an event durable before it returns its number.
type Appender interface {
	Append(ctx context.Context, e watchlist.AuditEvent) (uint64, error)
}
