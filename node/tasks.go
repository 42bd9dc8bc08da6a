package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/store/disk"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// maxListAge is how old a member's list may be.
const maxListAge = time.Minute

// openTasks names the sources of the country's tasks, and starts the alarm. Within a level, tasks keep this order.
func (n *Node) openTasks(ctx context.Context) error {
	n.Tasks = &upkeep.Tasks{Cluster: n.Cluster, Settings: n.Settings}
	n.Alarm = &upkeep.Alarm{Cluster: n.Cluster, Tasks: n.Tasks, Settings: n.Settings}
	for _, source := range []upkeep.TaskSource{
		n.listMemberTasks, n.listPostTasks, n.listPartnerTasks, n.listLossTasks, n.listIncidentTasks, n.listFaceTasks, n.listWebhookTasks,
		n.listAwaitedTasks, n.listImportTasks, n.listEntryTasks, n.listStepsLeft,
		func() ([]upkeep.Task, error) { return n.Calendar.ListTasks(false), nil },
	} {
		n.Tasks.Add(source)
	}
	n.Tasks.AddOwn(n.listMachineTasks)
	n.Tasks.AddOwn(n.listOverruledTasks)
	n.Tasks.Add(n.listBackupTasks)
	n.Tasks.AddOwn(n.Alarm.ListTasks)
	n.runUntilStop(ctx, n.Tasks.Run)
	n.runUntilStop(ctx, n.Alarm.Run)
	return nil
}

func (n *Node) isEdgePost() bool { return n.Cluster.Replica.FSM.Home() != nil }

// listMemberTasks finds what is wrong with the nodes of this cluster.
func (n *Node) listMemberTasks() (tasks []upkeep.Task, _ error) {
	st := n.Cluster.Status()
	if upkeep.IsCutOff(n.Cluster, &st) {
		tasks = append(tasks, upkeep.NewCutOffTask(&st))
	}
	for i := range st.Members {
		for _, task := range judgeMember(&st.Members[i], &st) {
			task.Node = st.Members[i].ID
			tasks = append(tasks, task.At("nodes"))
		}
	}
	return tasks, nil
}

func judgeMember(m *cluster.MemberStatus, st *cluster.Status) (tasks []upkeep.Task) {
	add := func(level upkeep.TaskLevel, code string, remedies ...texts.Text) {
		task := upkeep.NewTask(level, code, m.Name, m.Name)
		task.Remedy = texts.Join(append(remedies, task.Remedy)...)
		tasks = append(tasks, task)
	}
	var risk texts.Text
	if st.Quorum.Spare() == 0 {
		risk = texts.Get("remedy.fragile")
	}
	isExpected := m.Voting || m.SeenMillis >= 0 // A node that is joining has not been heard yet.
	if !m.Reachable && isExpected {
		add(upkeep.Danger, "node_silent", risk)
		return tasks
	}
	if m.Diverged {
		add(upkeep.Danger, "node_diverged")
	}
	if !m.Clock.IsZero() {
		add(upkeep.Danger, "node_clock", m.Clock.Notice(), m.Clock.Remedy())
	}
	if m.ID != st.ID && m.ListAge > maxListAge {
		add(upkeep.Warning, "node_late")
	}
	if m.Disk != "" && m.Disk != disk.Healthy.String() {
		add(upkeep.Warning, "node_disk")
	}
	return tasks
}

// listMachineTasks finds what is wrong with this machine's address, certificates and set-up.
func (n *Node) listMachineTasks() ([]upkeep.Task, error) {
	tasks := n.Calendar.ListTasks(true)
	if advice := n.DescribeMissingAddress(); !advice.IsZero() {
		tasks = append(tasks, upkeep.NewAdvisedTask(upkeep.Danger, "address", "", advice).At("nodes"))
	}
	if problem := n.Calendar.DescribeCertificateProblem(); problem != "" {
		task := upkeep.NewTask(upkeep.Warning, "certificate", "").For(account.ClusterManage)
		task.Detail = texts.Same(problem)
		tasks = append(tasks, task)
	}
	for _, advice := range n.SetupTasks {
		task := upkeep.NewAdvisedTask(upkeep.Warning, "unsafe_setup", "", advice).For(account.ClusterManage)
		task.Subject = task.Title.English
		tasks = append(tasks, task)
	}
	return tasks, nil
}

// listLossTasks has one task for each theft that is not dealt with, and one for all that a restore has left to do.
func (n *Node) listLossTasks() (tasks []upkeep.Task, _ error) {
	thefts, failed := n.Thefts.ListThefts()
	for _, c := range thefts {
		if c.Theft.Done[watchlist.TheftFinished] > 0 {
			continue
		}
		steps, err := n.Thefts.ListTasks(&c)
		if len(steps) > 0 {
			task := upkeep.NewTask(upkeep.Danger, "theft", string(c.ID), c.Theft.Machine)
			tasks = append(tasks, task.At("nodes").For(account.ClusterManage))
		}
		failed = errors.Join(failed, err)
	}
	steps, err := n.Partners.ListRecoveryTasks()
	if len(steps) > 0 {
		tasks = append(tasks, upkeep.NewTask(upkeep.Danger, "recovery", "").At("nodes").For(account.ClusterManage))
	}
	return tasks, errors.Join(failed, err)
}

// listIncidentTasks lists the incidents of which the data protection authority must still be told. A title is a free text, and may
// name anybody.
func (n *Node) listIncidentTasks() (tasks []upkeep.Task, _ error) {
	cases, err := registry.Cases.List(n.Registry)
	for _, c := range cases {
		if c.Kind.Request() || c.MetAt > 0 || c.ClosedAt > 0 {
			continue
		}
		task := upkeep.NewTask(upkeep.Warning, "incident", string(c.ID), c.ID, time.UnixMilli(c.Due).UTC().Format("2006-01-02 15:04 UTC"))
		task.Detail = texts.Same(c.Title)
		kind, _, _ := strings.Cut(c.Watch, ":")
		if noticed := texts.Find("watch", "noticed_"+kind); !noticed.IsZero() { // A title that Vigie wrote itself is English.
			task.Detail.French, task.Detail.Portuguese = noticed.French, noticed.Portuguese
		}
		if c.Late(n.nowMillis()) {
			task.Level = upkeep.Danger
		}
		tasks = append(tasks, task.At("cases"))
	}
	return tasks, err
}

func (n *Node) listFaceTasks() ([]upkeep.Task, error) {
	f, err := n.Upstream.FaceSearch()
	if !f.Off {
		return nil, err
	}
	task := upkeep.NewTask(upkeep.Warning, "faces_off", "").At("nodes/faces")
	task.Detail = texts.Same(f.Reason)
	return []upkeep.Task{task}, err
}

// listWebhookTasks gives no count, since one that moves could tell of a discreet lead.
func (n *Node) listWebhookTasks() (tasks []upkeep.Task, _ error) {
	hooks, err := n.Registry.Webhooks()
	for _, w := range hooks {
		if w.Fault != "" || len(w.SetAside)+w.GivenUp > 0 {
			task := upkeep.NewTask(upkeep.Warning, "webhook", w.Name, w.Name)
			tasks = append(tasks, task.At("accounts/systems").For(account.WebhooksManage))
		}
	}
	return tasks, err
}

// firstEntries is how many entries are read to find an active one. A longer list is not a new cluster's.
const firstEntries = 200

// FindFirstSteps reports whether at least two people have an account, and whether there is a list.
func (n *Node) FindFirstSteps() (hasStaff, hasList bool, _ error) {
	users, errUsers := n.Accounts.Users()
	users = slices.DeleteFunc(slices.Clone(users), func(u watchlist.User) bool { return u.Disabled })
	if n.Registry.Count() > firstEntries {
		return len(users) > 1, true, errUsers
	}
	entries, _, err := n.Registry.Entries("", firstEntries, nil)
	isActive := func(e *watchlist.Entry) bool { return e.EffectiveStatus(n.nowMillis()) == watchlist.StatusActive }
	return len(users) > 1, slices.ContainsFunc(entries, isActive), errors.Join(errUsers, err)
}

// listStepsLeft lists what a new country has still to set up.
func (n *Node) listStepsLeft() (tasks []upkeep.Task, _ error) {
	if n.isEdgePost() {
		return nil, nil
	}
	hasStaff, hasList, errFirst := n.FindFirstSteps()
	posts, errPosts := n.Registry.EdgePosts()
	partners, errPartners := registry.Partners.List(n.Registry)
	alarm := &n.Settings().Alarm
	isInService := func(p watchlist.EdgePost) bool { return p.JoinedAt > 0 && p.RemovedAt == 0 }
	for _, step := range []struct {
		code, page string
		isDone     bool
	}{
		{"setup_voters", "nodes", len(n.Cluster.Replica.Voters()) >= 3},
		{"setup_post", "nodes/posts", slices.ContainsFunc(posts, isInService)},
		{"setup_staff", "accounts", hasStaff},
		{"setup_partner", "partners", len(partners) > 0},
		{"setup_list", "imports", hasList},
		{"setup_alarm", "accounts/settings/alarm", len(alarm.To)+len(alarm.Webhooks) > 0},
	} {
		if !step.isDone {
			tasks = append(tasks, upkeep.NewTask(upkeep.Setup, step.code, "").At(step.page).For(account.ClusterManage))
		}
	}
	return tasks, errors.Join(errFirst, errPosts, errPartners)
}
