package node

import (
	"errors"
	"slices"
	"time"

	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/node/feed/region"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// partnerConfirmsWithin is how long the cluster may take to learn that a linked partner has a withdrawal. It confirms every ten minutes.
const partnerConfirmsWithin = 15 * time.Minute

// listPostTasks has a task for each problem of an edge post. At a post, it says if nobody may decide there.
func (n *Node) listPostTasks() (tasks []upkeep.Task, _ error) {
	if home := n.Cluster.Replica.FSM.Home(); home != nil && !home.Removed && n.CountSupervisors(home) == 0 {
		return []upkeep.Task{upkeep.NewTask(upkeep.Warning, "no_decider", "")}, nil
	}
	posts, err := n.Posts.Survey()
	for i := range posts {
		for _, task := range judgePost(&posts[i]) {
			task.Remedy = texts.Join(task.Remedy, texts.Same(posts[i].Phone))
			tasks = append(tasks, task.At("nodes/post/"+posts[i].Name))
		}
	}
	return tasks, err
}

func judgePost(p *region.EdgePostStatus) (tasks []upkeep.Task) {
	if p.LacksSince > 0 {
		call := upkeep.NewTask(upkeep.Danger, "post_call", p.Name, p.Name).For(account.EntriesWrite)
		call.IsEarly = !slices.ContainsFunc(p.Problems, func(x region.PostProblem) bool { return x.Code == "lacks_withdrawal" })
		tasks = append(tasks, call)
	}
	for _, problem := range p.Problems {
		task := upkeep.Task{
			Code: "post_" + problem.Code, Subject: p.Name, Level: upkeep.Warning, Title: problem.Title, Remedy: problem.Advice,
		}
		switch problem.Code {
		case "lacks_withdrawal", "not_reported", "late_findings": // The first is the call, and the others are no trouble.
		case "silent", "older_version", "quarantine":
			task.Level, task.IsEarly = upkeep.Danger, !p.CutOff
			tasks = append(tasks, task.For(account.EntriesWrite, account.StatisticsExact))
		default:
			tasks = append(tasks, task.For(account.ClusterManage))
		}
	}
	return tasks
}

// CountSupervisors counts the accounts that an edge post's home has appointed and that can decide now.
func (n *Node) CountSupervisors(h *watchlist.Home) (count int) {
	for _, a := range h.Accounts {
		u, err := n.Registry.User(watchlist.UserID(a.ID))
		if err == nil && a.MayDecide() && !u.Disabled && u.Role.SecondLine() {
			count++
		}
	}
	return count
}

// listPartnerTasks finds the partners that lack a withdrawal, whose list is refused or late, or that get nothing.
func (n *Node) listPartnerTasks() (tasks []upkeep.Task, _ error) {
	newTask := func(level upkeep.TaskLevel, code string, c watchlist.Country) upkeep.Task {
		return upkeep.NewTask(level, code, string(c), c).At("partners/" + string(c))
	}
	lacking, errLacking := n.Posts.ListLackingPartners("")
	for _, p := range lacking {
		call := newTask(upkeep.Danger, "partner_call", p.Card.Country).For(account.EntriesWrite)
		call.Remedy = texts.Join(call.Remedy, texts.Same(p.Phone))
		call.IsEarly = n.nowMillis()-p.LacksSince < partnerConfirmsWithin.Milliseconds()
		tasks = append(tasks, call)
	}
	for _, held := range n.Cluster.Status().Partners {
		switch {
		case held.Origin == n.Cluster.Origin().Country: // This is an edge post's own home.
		case held.Quarantine != "" || held.SplitView != "":
			tasks = append(tasks, newTask(upkeep.Danger, "partner_refused", held.Origin))
		case held.Late:
			tasks = append(tasks, newTask(upkeep.Warning, "partner_late", held.Origin))
		}
	}
	blocked, empty, errBlocked := n.Partners.ListBlocked()
	for _, c := range blocked {
		tasks = append(tasks, newTask(upkeep.Warning, "partner_blocked", c).For(account.ClusterManage))
	}
	// A country may have nothing for a partner, so that is no alarm. Without a list, it is not even news.
	for _, c := range empty {
		if n.Registry.Count() > 0 {
			tasks = append(tasks, newTask(upkeep.Notice, "partner_empty", c).For(account.ClusterManage))
		}
	}
	return tasks, errors.Join(errLacking, errBlocked)
}
