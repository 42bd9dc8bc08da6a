package audit

import (
	"net/url"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
)

// announceGaps tells the caller and the audit log what a file for a court lacks.
func (h *Handler) announceGaps(c *request.Call, file []byte) error {
	gaps, err := h.Node.Papers.ReadGaps(file)
	if err != nil || len(gaps) == 0 {
		return err
	}
	pairs := watchlist.Map(gaps, func(g dossier.TrailGap) string { return g.Reason + "=" + url.QueryEscape(g.Node) })
	c.Headers["X-Vigie-Incomplete"] = strings.Join(pairs, "&")
	c.Event.Changes = append(c.Event.Changes, "incomplete")
	return nil
}

func gapOut(g dossier.TrailGap) client.AuditGap {
	return client.AuditGap{Node: g.Node, Reason: g.Reason, Since: wire.OptionalTime(g.Since)}
}
