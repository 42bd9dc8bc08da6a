package feed

import (
	"time"

	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/internal/texts"
	"vigie/watchlist"
)

// growthShownFor is how long a sudden growth of a partner's list stays a task.
const growthShownFor = 7 * 24 * time.Hour

// ListDecisionTasks returns what an administrator has to look at.
func (h *Handler) ListDecisionTasks() (tasks []client.PartnerTask, _ error) {
	items, err := h.listItems(0)
	if err != nil {
		return nil, err
	}
	add := func(kind string, partner watchlist.Country, count int, more ...any) {
		if count > 0 {
			text := wire.AdviceOut(texts.Find("partner_task", kind).Fill(append([]any{count}, more...)...))
			tasks = append(tasks, client.PartnerTask{Kind: kind, Partner: string(partner), Count: count, Text: text})
		}
	}
	counts := map[client.PartnerItemState]int{}
	for _, item := range items {
		counts[item.State]++
	}
	add("unsent", "", counts["unsent"])
	add("unreviewed", "", counts["unreviewed"])
	states, err := registry.PartnerStates.List(h.Node.Registry)
	for _, p := range states {
		add("pending", p.Country, p.Pending, p.Country)
		if h.Now().Sub(time.UnixMilli(p.GrownAt)) < growthShownFor {
			add("growth", p.Country, int(p.GrownTo), p.Country, p.GrownFrom)
		}
	}
	return tasks, err
}
