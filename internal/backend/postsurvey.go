package backend

import (
	"time"

	"vigie/watchlist"
)

// PostHealth sums up the problems of an edge post. It is empty for a removed post.
type PostHealth string

// The values of PostHealth.
const (
	PostOK      PostHealth = "ok"
	PostUnknown PostHealth = "unknown"
	PostTrouble PostHealth = "trouble"
)

// PostProblem is one thing that is wrong with an edge post. The contract lists the codes.
type PostProblem struct{ Code, Detail, Remedy string }

// PartnerToCall is a partner that has not confirmed a withdrawal.
type PartnerToCall struct {
	watchlist.Partner
	// Heard is its last contact, or zero. CutOff tells that waiting does not help, and IsFormer that it was removed.
	Heard            time.Time
	CutOff, IsFormer bool
}

// PostHolder says whether an edge post has a record. State is as in the contract.
type PostHolder struct{ Name, State string }
