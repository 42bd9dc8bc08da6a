package upkeep

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/cluster"
	"vigie/cluster/member/transport"
	"vigie/internal/texts"
	"vigie/internal/wait"
	"vigie/node/config"
	"vigie/watchlist"
)

// pathTasks is the route on which a member tells the tasks that it alone knows.
const pathTasks = "/v1/tasks"

// Round is how often the members' tasks are fetched, and the unit of the alarm's delays. Only the program for tests shortens it.
var Round = 15 * time.Second

// TaskSource finds the tasks of one subject. It may return some together with an error.
type TaskSource func() ([]Task, error)

// Tasks is the country's one list of tasks, which the console, the command line and the alarm read. It is safe for concurrent use.
type Tasks struct {
	Cluster  *cluster.Node
	Settings func() *config.Settings

	mu                   sync.Mutex
	shared, own, ofStops []TaskSource
	// heard has the own tasks of the other members that answered when they were last asked.
	heard map[watchlist.NodeID][]Task
}

// Add adds a source that finds the same on every member.
func (l *Tasks) Add(source TaskSource) { l.add(&l.shared, source) }

// AddOwn adds a source of what only this node knows. The other members fetch its tasks, whose titles begin with the node's name.
func (l *Tasks) AddOwn(source TaskSource) { l.add(&l.own, source) }

// AddStops adds a source of tasks about stops, which only the alarm reads. People get those by name, in reads that are audited.
func (l *Tasks) AddStops(source TaskSource) { l.add(&l.ofStops, source) }

func (l *Tasks) add(to *[]TaskSource, source TaskSource) {
	l.mu.Lock()
	defer l.mu.Unlock()
	*to = append(*to, source)
}

// List returns the tasks, the most urgent first. If a source fails, the others' tasks come with the error.
func (l *Tasks) List() ([]Task, error) {
	tasks, errShared := l.collect(&l.shared)
	own, errOwn := l.listOwn()
	skipped := l.Settings().Setup.Skip
	tasks = slices.DeleteFunc(append(tasks, own...), func(t Task) bool {
		return t.Level == Setup && slices.Contains(skipped, strings.TrimPrefix(t.Code, "setup_"))
	})
	others := l.Cluster.Directory.Others()
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, m := range others {
		tasks = append(tasks, l.heard[m.ID]...)
	}
	slices.SortStableFunc(tasks, func(a, b Task) int {
		return cmp.Compare(slices.Index(taskLevels, a.Level), slices.Index(taskLevels, b.Level))
	})
	return tasks, errors.Join(errShared, errOwn)
}

func (l *Tasks) collect(from *[]TaskSource) (tasks []Task, failed error) {
	l.mu.Lock()
	sources := *from
	l.mu.Unlock()
	for _, source := range sources {
		found, err := source()
		tasks, failed = append(tasks, found...), errors.Join(failed, err)
	}
	return tasks, failed
}

func (l *Tasks) listOwn() ([]Task, error) {
	tasks, err := l.collect(&l.own)
	for i := range tasks {
		tasks[i].Node, tasks[i].Title = l.Cluster.ID(), texts.Get("task.at_node", l.Cluster.Config.Name, tasks[i].Title)
	}
	return tasks, err
}

// Run tells the other members of this node's own tasks, and fetches theirs, until ctx ends.
func (l *Tasks) Run(ctx context.Context) {
	transport.Handle(l.Cluster.MemberRoutes, pathTasks, func(context.Context, struct{}) ([]Task, error) { return l.listOwn() })
	tick := time.NewTicker(Round)
	defer tick.Stop()
	for wait.Until(ctx, tick.C) {
		heard := map[watchlist.NodeID][]Task{}
		for _, m := range l.Cluster.Directory.Others() {
			if tasks, isHeard := l.fetch(ctx, m.ID); isHeard {
				heard[m.ID] = tasks
			}
		}
		l.mu.Lock()
		l.heard = heard
		l.mu.Unlock()
	}
}

// hasHeard reports whether List has another member's own tasks.
func (l *Tasks) hasHeard(id watchlist.NodeID) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, isHeard := l.heard[id]
	return isHeard
}

func (l *Tasks) fetch(ctx context.Context, id watchlist.NodeID) (tasks []Task, isHeard bool) {
	if !l.Cluster.FindPeer(id).IsReachable {
		return nil, false
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	err := transport.Post(ctx, l.Cluster.Net.Client(), id, pathTasks, struct{}{}, &tasks)
	return tasks, err == nil
}
