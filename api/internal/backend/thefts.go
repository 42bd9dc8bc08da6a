package backend

import (
	"vigie/watchlist"
)

// Thefts knows of the machines that were reported as stolen.
type Thefts interface {
	// ListThefts returns their incidents, the oldest first.
	ListThefts() ([]watchlist.Case, error)
	// ListTasks returns what people must still do about one.
	ListTasks(*watchlist.Case) ([]watchlist.Task, error)
	// FindStolenSender returns the name of the stolen machine that a record may come from, or "".
	FindStolenSender(*watchlist.Adjudication) string
	// IsExpelled reports whether this machine itself was taken out.
	IsExpelled() bool
	// ListNodePosts returns the posts that the members' configurations name.
	ListNodePosts() ([]string, error)
	// ListChanges returns what was changed while the thief could write, the oldest first.
	ListChanges(*watchlist.Case) ([]watchlist.RecordChange, error)
}
