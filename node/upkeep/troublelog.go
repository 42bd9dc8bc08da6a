package upkeep

import (
	"cmp"
	"crypto/rand"
	"maps"
	"slices"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The alarm's delays are counted in rounds, so that no wrong clock shortens them. A link that comes and goes adds up to one beginning,
// and has no end until it has held.
const (
	// beginRounds is in how many rounds a task must be seen before it is sent, which takes a minute.
	beginRounds = 5
	// endRounds is for how many rounds in a row a task must be gone before it has ended, which takes ten minutes.
	endRounds = 40
)

// The codes of the messages that tell of no task.
const (
	codeAlive = "alive"
	codeTest  = "test"
)

// sighting counts the rounds in which a task was there, and those since it last was.
type sighting struct{ seen, gone int }

// message is one thing that a receiver is told: that a trouble has begun, or that it has ended.
type message struct {
	watchlist.Trouble
	isEnd bool
}

func (m *message) time() time.Time {
	if m.isEnd {
		return time.UnixMilli(m.EndedAt).UTC()
	}
	return time.UnixMilli(m.BegunAt).UTC()
}

// id stays the same however often the message is sent.
func (m *message) id() string {
	if m.isEnd {
		return m.ID + "-ended"
	}
	return m.ID
}

// troubleLog decides when tasks begin and end, and what each receiver has yet to be told. It is not safe for concurrent use.
type troubleLog struct {
	// troubles are the cluster's as last read, merged with unsaved, which are this node's changes that the cluster lacks.
	troubles, unsaved map[string]watchlist.Trouble
	sightings         map[string]sighting
}

func newTroubleLog() *troubleLog {
	return &troubleLog{unsaved: map[string]watchlist.Trouble{}, sightings: map[string]sighting{}}
}

// load starts a round from the troubles that the cluster has.
func (l *troubleLog) load(stored []watchlist.Trouble) {
	l.troubles = maps.Clone(l.unsaved)
	for _, t := range stored {
		l.troubles[t.ID] = t.Merge(l.unsaved[t.ID])
	}
}

func (l *troubleLog) put(t watchlist.Trouble) { l.troubles[t.ID], l.unsaved[t.ID] = t, t }

// observe counts one round. isKnown says whether a task of that member, or of none for "", would be among tasks if it still lasted.
func (l *troubleLog) observe(tasks []Task, isKnown func(watchlist.NodeID) bool, language string, now int64) {
	for key, s := range l.sightings {
		l.sightings[key] = sighting{s.seen, s.gone + 1}
		if s.gone >= endRounds {
			delete(l.sightings, key)
		}
	}
	for _, task := range tasks {
		key := makeKey(task.Code, task.Subject, task.Node)
		l.sightings[key] = sighting{seen: l.sightings[key].seen + 1}
	}
	isOpen := l.endTroubles(isKnown, now)
	for _, task := range tasks {
		key := makeKey(task.Code, task.Subject, task.Node)
		isDue := l.sightings[key].seen >= beginRounds || task.Code == codeAlive
		if isDue && !isOpen[key] {
			isOpen[key] = true
			l.put(makeTrouble(task, language, now))
		}
	}
}

// endTroubles ends the troubles whose tasks have been gone for long enough, and returns the keys of the others.
func (l *troubleLog) endTroubles(isKnown func(watchlist.NodeID) bool, now int64) (isOpen map[string]bool) {
	isOpen = map[string]bool{}
	for _, t := range l.troubles {
		key := makeKey(t.Code, t.Subject, t.Node)
		switch s, isWatched := l.sightings[key]; {
		case t.EndedAt != 0:
		case !isWatched || !isKnown(t.Node): // Another node has begun it, or nobody can tell. The count starts here.
			l.sightings[key], isOpen[key] = sighting{}, true
		case s.gone < endRounds:
			isOpen[key] = true
		default:
			t.EndedAt = max(now, t.BegunAt)
			l.put(t)
		}
	}
	return isOpen
}

func makeTrouble(task Task, language string, now int64) watchlist.Trouble {
	return watchlist.Trouble{
		ID: rand.Text(), Code: task.Code, Subject: task.Subject, Node: task.Node, Level: string(task.Level),
		Title: task.Title.In(language), Remedy: task.Remedy.In(language), BegunAt: now,
	}
}

func makeKey(code, subject string, node watchlist.NodeID) string {
	return code + "/" + subject + "/" + string(node)
}

// listUntold returns the messages that a receiver lacks, the oldest first.
func (l *troubleLog) listUntold(receiver string) (messages []message) {
	for _, t := range l.troubles {
		messages = append(messages, listMessages(t, receiver)...)
	}
	slices.SortFunc(messages, func(a, b message) int { return cmp.Or(a.time().Compare(b.time()), cmp.Compare(a.id(), b.id())) })
	return messages
}

func listMessages(t watchlist.Trouble, receiver string) (messages []message) {
	if !slices.Contains(t.ToldOfBegin, receiver) {
		messages = append(messages, message{Trouble: t})
	}
	if t.EndedAt != 0 && t.Code != codeAlive && !slices.Contains(t.ToldOfEnd, receiver) {
		messages = append(messages, message{Trouble: t, isEnd: true})
	}
	return messages
}

// noteTold records that a receiver has taken messages.
func (l *troubleLog) noteTold(receiver string, messages []message) {
	for _, m := range messages {
		told := watchlist.Trouble{ToldOfBegin: []string{receiver}}
		if m.isEnd {
			told.ToldOfEnd = told.ToldOfBegin
		}
		l.put(l.troubles[m.ID].Merge(told))
	}
}

// listFinished returns the ids of the troubles whose end all receivers know. Without receivers, those are all.
func (l *troubleLog) listFinished(receivers []string) (ids []string) {
	for id, t := range l.troubles {
		isOwed := func(receiver string) bool { return t.EndedAt == 0 || len(listMessages(t, receiver)) > 0 }
		if !slices.ContainsFunc(receivers, isOwed) {
			ids = append(ids, id)
		}
	}
	return ids
}

// save hands the unsaved troubles to the cluster, in commands that are small enough for its log, and then drops the finished ones.
func (l *troubleLog) save(finished []string, propose func(command.TroublesPut) error) error {
	const perCommand = 20
	for part := range slices.Chunk(slices.Collect(maps.Values(l.unsaved)), perCommand) {
		if err := propose(command.TroublesPut{Put: part}); err != nil {
			return err
		}
		for _, t := range part {
			delete(l.unsaved, t.ID)
		}
	}
	if len(finished) == 0 {
		return nil
	}
	return propose(command.TroublesPut{Drop: finished[:min(len(finished), 10*perCommand)]})
}
