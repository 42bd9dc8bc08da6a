package upkeep

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/internal/texts"
	"vigie/internal/wait"
	"vigie/node/account"
	"vigie/node/config"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// retryRounds is after how many rounds a receiver that has failed is tried again.
	retryRounds = 4
	// maxMessages bounds what one receiver is sent in a round, and the tasks in the daily line.
	maxMessages = 50
	// dayBegins is the time of day, in UTC, at which the daily line is due.
	dayBegins = 7 * time.Hour
)

// Alarm tells people of the country's tasks, by mail and by webhooks: when each begins, when it ends, and once a day that the country
// runs. The leader sends, and replicates what each receiver has taken. A message is repeated only if its sender dies in between.
//
// Voters that have lost their majority have no leader. One of them then tells of that alone, and the cluster learns of it afterwards.
type Alarm struct {
	Cluster  *cluster.Node
	Tasks    *Tasks
	Settings func() *config.Settings

	mu sync.Mutex
	// faults says, by receiver, why this node could not send.
	faults map[string]fault
}

// fault is a failed delivery, made under some settings.
type fault struct {
	cause    string
	round    int
	settings *config.Settings
}

// Run works through a round now and then, until ctx ends.
func (a *Alarm) Run(ctx context.Context) {
	log, tick := newTroubleLog(), time.NewTicker(Round)
	defer tick.Stop()
	for round := 0; wait.Until(ctx, tick.C); round++ {
		if err := a.runRound(ctx, log, round); err != nil && ctx.Err() == nil {
			a.Cluster.Log.Warn("the alarm could not finish a round, and tries again", "event", "alarm", "error", err)
		}
	}
}

func (a *Alarm) runRound(ctx context.Context, log *troubleLog, round int) error {
	settings, st := a.Settings(), a.Cluster.Status()
	receivers := listReceivers(&settings.Alarm)
	isCutOff := IsCutOff(a.Cluster, &st)
	speaks := a.Cluster.Leads() && !isCutOff || isCutOff && a.isFirstOfTheRest(&st)
	stored, err := registry.Troubles.List(a.Cluster.Registry())
	if err != nil || !speaks || len(receivers)+len(stored) == 0 {
		clear(log.sightings)
		a.replaceFaults(nil)
		return errors.Join(err, a.save(ctx, log, nil))
	}

	var failed error
	if isCutOff {
		// What else this node sees is out of date, and a majority that it cannot hear may be sending it.
		log.load(slices.DeleteFunc(stored, func(t watchlist.Trouble) bool { return t.Code != codeCutOff || t.Subject != st.Name }))
		log.observe([]Task{NewCutOffTask(&st)}, func(watchlist.NodeID) bool { return false }, settings.Alarm.Language, a.nowMillis())
	} else {
		if stored, err = a.readLatest(ctx); err != nil {
			return err
		}
		log.load(stored)
		failed = errors.Join(a.observeCountry(log, &st, settings.Alarm.Language), a.save(ctx, log, nil))
	}
	a.deliver(ctx, log, settings, round)
	return errors.Join(failed, a.save(ctx, log, log.listFinished(receivers)))
}

func (a *Alarm) nowMillis() int64 { return a.Cluster.Now().UnixMilli() }

// readLatest returns the stored troubles with all that an earlier leader has recorded.
func (a *Alarm) readLatest(ctx context.Context) ([]watchlist.Trouble, error) {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	if err := a.Cluster.Linearizable(ctx); err != nil {
		return nil, err
	}
	return registry.Troubles.List(a.Cluster.Registry())
}

// isFirstOfTheRest reports whether this node has the lowest id of the voters that it hears. A removed node speaks for nobody.
func (a *Alarm) isFirstOfTheRest(st *cluster.Status) bool {
	var heard []watchlist.NodeID
	for _, m := range st.Members {
		if m.Voting && m.Reachable {
			heard = append(heard, m.ID)
		}
	}
	return len(heard) > 0 && slices.Min(heard) == st.ID && !a.Cluster.Members.IsShutOut()
}

// observeCountry counts a round of all tasks. If some could not be read, none ends.
func (a *Alarm) observeCountry(log *troubleLog, st *cluster.Status, language string) error {
	tasks, errCountry := a.Tasks.List()
	ofStops, errStops := a.Tasks.collect(&a.Tasks.ofStops)
	failed := errors.Join(errCountry, errStops)
	tasks = slices.DeleteFunc(append(tasks, ofStops...), func(t Task) bool { return t.Level == Setup || t.IsEarly })
	daily := a.makeDailyLine(st, tasks, language)
	tasks = slices.DeleteFunc(tasks, func(t Task) bool { return t.Level == Notice })
	isKnown := func(id watchlist.NodeID) bool {
		isOther := id != st.ID && slices.ContainsFunc(st.Members, func(m cluster.MemberStatus) bool { return m.ID == id })
		return failed == nil && (!isOther || a.Tasks.hasHeard(id))
	}
	log.observe(append(tasks, daily), isKnown, language, a.nowMillis())
	return failed
}

// makeDailyLine returns the sign of life as a task that lasts for one day, with the titles of the open tasks.
func (a *Alarm) makeDailyLine(st *cluster.Status, tasks []Task, language string) Task {
	day := a.Cluster.Now().UTC().Add(-dayBegins).Format(time.DateOnly)
	line := NewTask(Notice, codeAlive, day, st.Quorum.Answering, st.Quorum.Voters, len(tasks))
	titles := watchlist.Map(tasks[:min(len(tasks), maxMessages)], func(t Task) string { return "- " + t.Title.In(language) })
	line.Remedy = texts.Same(strings.Join(titles, "\n"))
	return line
}

// deliver sends each receiver what it lacks. They are served side by side, so that one that hangs holds no other's message back.
func (a *Alarm) deliver(ctx context.Context, log *troubleLog, settings *config.Settings, round int) {
	receivers, before, faults := listReceivers(&settings.Alarm), a.copyFaults(), map[string]fault{}
	taken, errs := make([][]message, len(receivers)), make([]error, len(receivers))
	var sending sync.WaitGroup
	for i, receiver := range receivers {
		untold := log.listUntold(receiver)
		if f, hasFailed := before[receiver]; hasFailed && f.settings == settings && round < f.round+retryRounds {
			faults[receiver] = f
		} else if len(untold) > 0 {
			sending.Go(func() {
				taken[i], errs[i] = a.send(ctx, &settings.Alarm, receiver, untold[:min(len(untold), maxMessages)])
			})
		}
	}
	sending.Wait()
	for i, receiver := range receivers {
		log.noteTold(receiver, taken[i])
		if errs[i] == nil {
			continue
		}
		faults[receiver] = fault{errs[i].Error(), round, settings}
		if _, hasFailed := before[receiver]; !hasFailed && ctx.Err() == nil {
			a.Cluster.Log.Warn("an alarm could not be sent, and waits: 'vigie alarm test' gives the cause", "event", "alarm")
		}
	}
	a.replaceFaults(faults)
}

// save replicates what this node has found and sent. It goes on for a moment while the node stops, so that nothing is sent twice.
func (a *Alarm) save(ctx context.Context, log *troubleLog, finished []string) error {
	if a.Cluster.Replica.Leader() == "" {
		return nil
	}
	return log.save(finished, func(c command.TroublesPut) error {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), a.Cluster.ElectionWait())
		defer cancel()
		_, err := a.Cluster.Propose(ctx, command.New(replica.NodeActor, c))
		return err
	})
}

func (a *Alarm) copyFaults() map[string]fault {
	a.mu.Lock()
	defer a.mu.Unlock()
	return maps.Clone(a.faults)
}

func (a *Alarm) replaceFaults(faults map[string]fault) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.faults = faults
}

// ListTasks has a task for each receiver to which this node cannot send. The other receivers are told of it.
func (a *Alarm) ListTasks() (tasks []Task, _ error) {
	faults := a.copyFaults()
	for _, receiver := range slices.Sorted(maps.Keys(faults)) {
		task := NewTask(Danger, "alarm_unsent", receiver, receiver).At("accounts/settings/alarm").For(account.ClusterManage)
		task.Detail = texts.Same(faults[receiver].cause)
		tasks = append(tasks, task)
	}
	return tasks, nil
}

// Trial is how a receiver took a test. Fault is "" if it did.
type Trial struct{ Receiver, Fault string }

// SendTest sends every receiver a test from this node. It needs no leader.
func (a *Alarm) SendTest(ctx context.Context) []Trial {
	settings := &a.Settings().Alarm
	test := []message{{Trouble: makeTrouble(NewTask(Notice, codeTest, ""), settings.Language, a.nowMillis())}}
	receivers := listReceivers(settings)
	trials := make([]Trial, len(receivers))
	var sending sync.WaitGroup
	for i, receiver := range receivers {
		trials[i].Receiver = receiver
		sending.Go(func() {
			if _, err := a.send(ctx, settings, receiver, test); err != nil {
				trials[i].Fault = err.Error()
			}
		})
	}
	sending.Wait()
	return trials
}
