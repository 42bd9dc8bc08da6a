package region

import (
	"time"

	"vigie/watchlist"
)

// EdgePostStatus is an edge post and where the feed to it stands.
type EdgePostStatus struct {
	watchlist.EdgePost
	// Records are shown to it, Size counts the steps of the feed. Asked is its last contact, zero for never; it had then
	// verified the first Verified steps.
	Records, Size, Verified uint64
	Asked                   time.Time
	// ClockInDoubt is what the post then said of its own clock.
	ClockInDoubt bool
	// Unconfirmed and InQuarantine are as in the contract.
	Unconfirmed, InQuarantine bool
	// Outdated tells that the post is not served, because it runs a version older than 1.5.0.
	Outdated bool
	// LacksSince is the time of a withdrawal that the post has not confirmed, in Unix milliseconds, or 0.
	LacksSince int64
	// Health is the contract's condition. Problems, Deciders and CutOff are as in the contract.
	Health   PostHealth
	Problems []PostProblem
	Deciders int
	CutOff   bool
	// Unheard tells that no recent contact is known, or that the link has broken since.
	Unheard bool
	// HomeAddresses and MissingAddresses are as in the contract.
	HomeAddresses    string
	MissingAddresses []string
}

// PostHealth sums up the problems of an edge post. It is empty for a removed post.
type PostHealth string

// PostProblem is one thing that is wrong with an edge post. The contract lists the codes.
type PostProblem struct {
	// Detail is the title in English, with the particulars.
	Code, Detail  string
	Title, Advice watchlist.Advice
}

// PostHolder says whether an edge post has a record. State is as in the contract.
type PostHolder struct{ Name, State string }

// The values of PostHealth.
const (
	PostOK      PostHealth = "ok"
	PostUnknown PostHealth = "unknown"
	PostTrouble PostHealth = "trouble"
)
