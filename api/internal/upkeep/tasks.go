package upkeep

import (
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/upkeep"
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

// TestAlarm sends a test to everybody who gets the alarm, from this node.
func (h *Handler) TestAlarm(ctx context.Context, _ gen.TestAlarmRequestObject) (gen.TestAlarmResponseObject, error) {
	trials := h.Node.Alarm.SendTest(ctx)
	return gen.TestAlarm200JSONResponse{Items: wire.Map(trials, func(t upkeep.Trial) client.AlarmTrial {
		return client.AlarmTrial{Receiver: t.Receiver, Fault: t.Fault}
	})}, nil
}
