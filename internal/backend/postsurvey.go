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

// PostSurveyor knows which edge posts need attention. Deps.EdgePosts may implement it.
type PostSurveyor interface {
	// Survey lists all posts, the worst first.
	Survey() ([]EdgePostStatus, error)
	// ListLacking lists the posts that have not confirmed that a record is off the list.
	ListLacking(record string) ([]EdgePostStatus, error)
}

// PartnerToCall is a partner that has not confirmed a withdrawal.
type PartnerToCall struct {
	watchlist.Partner
	// Heard is its last contact, or zero. CutOff tells that waiting does not help, and IsFormer that it was removed.
	Heard            time.Time
	CutOff, IsFormer bool
}

// PartnerSurveyor knows which partners need a call. Deps.EdgePosts may implement it.
type PartnerSurveyor interface {
	// ListLackingPartners lists the partners that have not confirmed that a record is off the list, or any record for "".
	ListLackingPartners(record string) ([]PartnerToCall, error)
}

// PostHolder says whether an edge post has a record. State is as in the contract.
type PostHolder struct{ Name, State string }

// HolderSurveyor knows which edge posts have a record. Deps.EdgePosts may implement it.
type HolderSurveyor interface {
	// ListHolding lists the posts in service by name.
	ListHolding(record string) ([]PostHolder, error)
}
