package upkeep

import (
	"slices"
	"strings"

	"vigie/cluster"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/watchlist"
)

// TaskLevel says how urgent a task is.
type TaskLevel string

// The levels. The alarm tells of Danger and Warning when they begin and end, of a Notice in the daily line, and never of Setup.
const (
	Danger  TaskLevel = "danger"
	Warning TaskLevel = "warning"
	Notice  TaskLevel = "notice"
	Setup   TaskLevel = "setup"
)

var taskLevels = []TaskLevel{Danger, Warning, Setup, Notice}

// Task is one thing that the country needs a person for. All but Detail may leave in a mail, so it names no traveller or listed person.
type Task struct {
	// Code says what is the case, and Subject which machine, partner or record it concerns. Neither changes while the task lasts.
	Code, Subject string
	// Node is the member that must be heard to know whether the task has ended, or "".
	Node  watchlist.NodeID
	Level TaskLevel
	// Title has no full stop. Remedy and Detail may be zero.
	Title, Remedy, Detail texts.Text
	// Page is the address in the console at which the task is done, or "".
	Page string
	// Readers are the permissions of which a reader needs one. Without any, whoever reads the cluster's state sees the task.
	Readers []account.Permission
	// Owner is the service whose entries the task counts, or nil.
	Owner *watchlist.Origin
	// IsEarly keeps the alarm from sending a task that usually ends by itself, and is not overdue yet.
	IsEarly bool
}

// NewTask returns a task with the words of its code in internal/texts/tasks.tsv. The values fill in the title.
func NewTask(level TaskLevel, code, subject string, values ...any) Task {
	title := texts.Find("task", code).Fill(values...)
	return Task{Code: code, Subject: subject, Level: level, Title: title, Remedy: texts.Find("remedy", code)}
}

// NewAdvisedTask returns a task whose words are an advice: its first sentence is the title, and the rest the remedy.
func NewAdvisedTask(level TaskLevel, code, subject string, advice texts.Text) Task {
	t := Task{Code: code, Subject: subject, Level: level}
	t.Title.French, t.Remedy.French = cutSentence(advice.French)
	t.Title.English, t.Remedy.English = cutSentence(advice.English)
	t.Title.Portuguese, t.Remedy.Portuguese = cutSentence(advice.Portuguese)
	return t
}

// codeCutOff is the code of the one task that is sent without a leader.
const codeCutOff = "cut_off"

// IsCutOff reports whether a member has lost the majority of its voters. An edge post's link is its home's to watch.
func IsCutOff(c *cluster.Node, st *cluster.Status) bool {
	return !st.Stamp.Connected && c.Replica.FSM.Home() == nil
}

// NewCutOffTask returns the task of a node that has no contact with a majority of the voters.
func NewCutOffTask(st *cluster.Status) Task {
	return NewTask(Danger, codeCutOff, st.Name, st.Name, st.Quorum.Answering, st.Quorum.Voters).At("nodes")
}

func cutSentence(text string) (first, rest string) {
	first, rest, _ = strings.Cut(text, ". ")
	return strings.TrimSuffix(first, "."), rest
}

// At returns the task with its page in the console.
func (t Task) At(page string) Task {
	t.Page = page
	return t
}

// For returns the task for the readers who have one of the permissions.
func (t Task) For(readers ...account.Permission) Task {
	t.Readers = readers
	return t
}

// IsFor reports whether an account's permissions let it see the task.
func (t *Task) IsFor(who watchlist.Principal) bool {
	return len(t.Readers) == 0 || slices.ContainsFunc(t.Readers, func(p account.Permission) bool { return account.Allowed(who, p) })
}
