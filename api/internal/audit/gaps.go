package audit

import (
	"net/url"
	"strings"

	"vigie/api/internal/request"
)

// announceGaps tells the caller and the audit log what a file for a court lacks.
func (h *Handler) announceGaps(c *request.Call, file []byte) error {
	gaps, err := h.Node.Papers.ReadGaps(file)
	if err != nil || len(gaps) == 0 {
		return err
	}
	pairs := make([]string, len(gaps))
	for i, g := range gaps {
		pairs[i] = g.Reason + "=" + url.QueryEscape(g.Node)
	}
	c.Headers["X-Vigie-Incomplete"] = strings.Join(pairs, "&")
	c.Event.Changes = append(c.Event.Changes, "incomplete")
	return nil
}
