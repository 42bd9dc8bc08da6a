package feed

import (
	"fmt"
	"time"

	"vigie/api/client"
	"vigie/cluster/registry"
)

// growthShownFor is how long a sudden growth of a partner's list stays a task.
const growthShownFor = 7 * 24 * time.Hour

var taskWords = map[string]client.Advice{
	"unsent": {
		Fr: "ALARME : avis aux partenaires qui attendent votre accord : %d",
		En: "ALARM: hit reports that wait for your approval: %d",
		Pt: "ALARME: avisos a parceiros que aguardam a sua aprovação: %d",
	},
	"unreviewed": {
		Fr: "Refus à contrôler par un second administrateur : %d",
		En: "Refusals for a second administrator to review: %d",
		Pt: "Recusas a rever por um segundo administrador: %d",
	},
	"pending": {
		Fr: "%[2]s : fiches ou documents sans effet jusqu'à votre décision : %[1]d",
		En: "%[2]s: items that raise no lead until you decide: %[1]d",
		Pt: "%[2]s: fichas ou documentos sem efeito até à sua decisão: %[1]d",
	},
	"growth": {
		Fr: "%[2]s : sa liste est passée de %[3]d à %[1]d éléments en un jour",
		En: "%[2]s: its list grew from %[3]d to %[1]d items in a day",
		Pt: "%[2]s: a sua lista passou de %[3]d para %[1]d elementos num dia",
	},
}

// ListDecisionTasks returns what an administrator has to look at.
func (h *Decider) ListDecisionTasks() (tasks []client.PartnerTask, _ error) {
	items, err := h.listItems(0)
	if err != nil {
		return nil, err
	}
	add := func(kind string, count int, more ...any) {
		if w, values := taskWords[kind], append([]any{count}, more...); count > 0 {
			text := client.Advice{Fr: fmt.Sprintf(w.Fr, values...), En: fmt.Sprintf(w.En, values...), Pt: fmt.Sprintf(w.Pt, values...)}
			tasks = append(tasks, client.PartnerTask{Kind: kind, Count: count, Text: text})
		}
	}
	counts := map[client.PartnerItemState]int{}
	for _, item := range items {
		counts[item.State]++
	}
	add("unsent", counts["unsent"])
	add("unreviewed", counts["unreviewed"])
	states, err := registry.PartnerStates.List(h.Node.Registry)
	for _, p := range states {
		add("pending", p.Pending, p.Country)
		if h.Now().Sub(time.UnixMilli(p.GrownAt)) < growthShownFor {
			add("growth", int(p.GrownTo), p.Country, p.GrownFrom)
		}
	}
	return tasks, err
}
