package api

import (
	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// addTaskSources adds to the node's list of tasks what the handlers work out: decisions on partners' items, doubts about services and
// access, and the stops that wait for somebody.
func (h *handlers) addTaskSources(list *upkeep.Tasks, offices *access.Offices) {
	list.Add(func() (tasks []upkeep.Task, _ error) {
		decisions, err := h.ListDecisionTasks()
		for _, d := range decisions {
			task := upkeep.NewTask(upkeep.Warning, "decision", d.Kind+d.Partner).At("partners").For(account.ClusterManage)
			if task.Title = readAdvice(d.Text); d.Kind == "unsent" {
				task.Level = upkeep.Danger
			}
			tasks = append(tasks, task)
		}
		return tasks, err
	})
	list.Add(func() (tasks []upkeep.Task, _ error) {
		known, err := offices.Read()
		if err != nil {
			return nil, err
		}
		return watchlist.Map(known.ListFlags(), func(flag client.OfficeWarning) upkeep.Task {
			return makeAccountTask("service", flag.Name, readAdvice(flag.Advice))
		}), nil
	})
	list.Add(func() (tasks []upkeep.Task, _ error) {
		warnings, err := h.ListAccessWarnings(watchlist.Principal{Role: watchlist.RoleAdministrator})
		var all texts.Text
		for _, warning := range warnings {
			all = texts.Join(all, readAdvice(warning))
		}
		if len(warnings) > 0 {
			tasks = append(tasks, makeAccountTask("access", "", all))
		}
		return tasks, err
	})
	list.AddStops(h.ListOwnersTasks)
	list.AddStops(h.ListOverdueTasks)
}

func makeAccountTask(code, subject string, advice texts.Text) upkeep.Task {
	return upkeep.NewAdvisedTask(upkeep.Warning, code, subject, advice).At("accounts").For(account.AccountsManage)
}

func readAdvice(a client.Advice) texts.Text {
	return texts.Text{French: a.Fr, English: a.En, Portuguese: a.Pt}
}
