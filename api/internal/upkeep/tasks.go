package upkeep

import (
	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
)

// listTasks returns the country's tasks, as far as the caller may see them.
func (h *Handler) listTasks(c *request.Call) (out []client.Task, _ error) {
	tasks, err := h.Node.Tasks.List()
	visibility := h.Access.VisibilityOf(c)
	for _, t := range tasks {
		isHidden := t.Owner != nil && !visibility.SeesAllOf(*t.Owner)
		if t.IsFor(c.Caller.Principal) && !isHidden {
			out = append(out, client.Task{
				Code: t.Code, Subject: t.Subject, Level: string(t.Level), Page: t.Page,
				Title: wire.AdviceOut(t.Title), Remedy: wire.AdviceOut(t.Remedy), Detail: wire.AdviceOut(t.Detail),
			})
		}
	}
	return out, err
}
