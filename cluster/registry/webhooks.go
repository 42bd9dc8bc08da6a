package registry

import "vigie/watchlist"

// Webhooks lists the receivers that are told of the second line's records.
func (s *Store) Webhooks() ([]watchlist.Webhook, error) { return Webhooks.List(s) }
