package stop

import (
	"cmp"

	"vigie/internal/texts"
	"vigie/node/upkeep"
)

// ListOwnersTasks returns, for the alarm, what the owners of this country's entries have to do about stops. A task names the place and
// the record, and never the person or the entry.
func (h *StopLister) ListOwnersTasks() (tasks []upkeep.Task, _ error) {
	cases, err := h.Source.readAll(true)
	own := h.Node.Cluster.Origin().Country
	for _, found := range cases {
		for _, t := range found.Tasks {
			if t.Stop.Alert.ID.Origin() != own {
				continue
			}
			post := cmp.Or(t.Stop.Post, string(own))
			task := upkeep.NewTask(upkeep.Warning, "stop", string(t.Stop.ID), post, texts.Find("stop_task", t.Kind))
			if task.Code += "_" + string(t.Kind); t.Kind.IsUrgent() {
				task.Level = upkeep.Danger
			}
			tasks = append(tasks, task)
		}
	}
	return tasks, err
}
