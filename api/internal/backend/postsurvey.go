package backend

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

// SurveyPosts returns the survey of the posts, or their plain list if there is no PostSurveyor.
func SurveyPosts(posts EdgePosts) ([]EdgePostStatus, error) {
	if s, ok := posts.(PostSurveyor); ok {
		return s.Survey()
	}
	return posts.EdgePosts()
}
