package casefile

import (
	"cmp"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// TaskKind says what an owner has to do.
type TaskKind string

// The kinds of task.
const (
	// TaskHeldTwice asks to have the posts find out which of two travellers is the wanted person.
	TaskHeldTwice TaskKind = "held_twice"
	// TaskAskAuthority asks to find out whether an authority still has a person, since somebody has been confirmed as him again.
	TaskAskAuthority TaskKind = "ask_authority"
	// TaskCheckStop asks to find out whether a stop that a thief may have made up has taken place.
	TaskCheckStop TaskKind = "check_stop"
	// TaskCallPost asks to tell a post whether to keep its traveller.
	TaskCallPost TaskKind = "call_post"
	// TaskListAgain asks to list somebody again whose alert was closed as executed on another, or on a man who is free again.
	TaskListAgain TaskKind = "list_again"
	// TaskEscaped asks to check an entry after its person has fled.
	TaskEscaped TaskKind = "escaped"
	// TaskEndOrKeep asks to end an entry after an arrest, or to keep it by a new assessment.
	TaskEndOrKeep TaskKind = "end_or_keep"
)

var urgency = []TaskKind{TaskHeldTwice, TaskAskAuthority, TaskCallPost, TaskListAgain, TaskEscaped, TaskCheckStop, TaskEndOrKeep}

// IsUrgent reports whether somebody who may be innocent is kept until the task is done.
func (k TaskKind) IsUrgent() bool {
	return k == TaskHeldTwice || k == TaskAskAuthority || k == TaskCallPost
}

// Task is one thing to do about one stop and one warrant.
type Task struct {
	Kind TaskKind
	Stop *Stop
}

// ListTasks returns the tasks that follow from a stop itself.
func (s *Stop) ListTasks(now int64) (kinds []TaskKind) {
	e := s.Alert.Entry
	if s.IsHeldTwice {
		kinds = append(kinds, TaskHeldTwice)
	}
	if s.IsFollowed {
		kinds = append(kinds, TaskAskAuthority)
	}
	if s.CallsOwner {
		kinds = append(kinds, TaskCallPost)
	}
	isUnread := e != nil && s.Alert.Ended == "" && e.UpdatedAt < s.knownAt && s.IsRecent(watchlist.WatchHit, now)
	if s.Outcome == Escaped && isUnread {
		kinds = append(kinds, TaskEscaped)
	}
	if s.IsArrest && e != nil && lifecycle.AwaitsOwner(s.At, e, now) {
		kind := TaskEndOrKeep
		if s.isInDoubt() {
			kind = TaskCheckStop
		}
		kinds = append(kinds, kind)
	}
	return kinds
}

// DescribeCheck says what the owner must find out about a stop before he ends or keeps its entry. It may be zero.
func (s *Stop) DescribeCheck(now int64) watchlist.Advice {
	for _, kind := range s.ListTasks(now) {
		if kind == TaskAskAuthority || kind == TaskCheckStop {
			return kind.Describe()
		}
	}
	return watchlist.Advice{}
}

// isInDoubt reports whether a thief may have made the stop up.
func (s *Stop) isInDoubt() bool {
	return slices.ContainsFunc(s.Marks, func(m watchlist.Mark) bool { return m.Kind == watchlist.MarkStolenMachine })
}

func (c *File) addTasks(now int64) {
	for _, s := range c.Stops {
		for _, kind := range s.ListTasks(now) {
			c.Tasks = append(c.Tasks, Task{kind, s})
		}
	}
	slices.SortStableFunc(c.Tasks, func(a, b Task) int { return cmp.Compare(slices.Index(urgency, a.Kind), slices.Index(urgency, b.Kind)) })
}

// makeRelisting returns the task of a note. The note outlasts its record, so it makes a stop of its own.
func makeRelisting(note lifecycle.RuledOut, alert lifecycle.Alert) Task {
	s := &Stop{ID: note.Record, Alert: alert, Post: note.Post, Ticket: note.Ticket, Since: note.At, At: note.At, Outcome: RuledOut}
	if note.Escaped {
		s.Outcome = Escaped
	} else if note.IsFree {
		s.Outcome = Released
	}
	return Task{TaskListAgain, s}
}
