package upstream

import (
	"fmt"
	"time"

	"vigie/node/feed/feedserve"
)

// describeState adds this edge post's clock and state to a request for news. An unchanged state travels as its mark, and a home that
// does not know the mark asks for the whole.
func (f *follower) describeState() string {
	if f.state == nil {
		return ""
	}
	state, isKnown := f.state()
	text, mark, err := feedserve.EncodePostState(state)
	if !isKnown || err != nil {
		return ""
	}
	clock := time.Now().Unix()
	if mark == f.sentState {
		return fmt.Sprintf("&clock=%d&same=%x", clock, mark)
	}
	f.sentState = mark
	return fmt.Sprintf("&clock=%d&state=%s", clock, text)
}
