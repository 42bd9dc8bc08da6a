package cli

import (
	"net/http"
	"sync"
	"time"

	"vigie/api/client"
)

// DescribeClockDoubt says that a node's clock is in doubt and what to do, or returns "" for nil.
func (l Language) DescribeClockDoubt(node string, doubt *client.ClockDoubt) string {
	if doubt == nil {
		return ""
	}
	return Printable(l.Text("CLOCK IN DOUBT at node %s.", node) + " " + l.Advice(doubt.Advice) + " " + l.Advice(doubt.Remedy))
}

// DescribeStampClock is DescribeClockDoubt for the node that answered.
func (l Language) DescribeStampClock(s client.Stamp) string {
	return l.DescribeClockDoubt(s.Node[:min(8, len(s.Node))], s.ClockDoubt)
}

// keyWatcher passes requests on, and says once that the node has announced the end of the API key in use.
type keyWatcher struct {
	next client.HttpRequestDoer
	env  *Env
	once sync.Once
}

// Do implements client.HttpRequestDoer.
func (k *keyWatcher) Do(req *http.Request) (*http.Response, error) {
	res, err := k.next.Do(req)
	if err != nil {
		return res, err
	}
	if end, err := time.Parse(time.RFC3339, res.Header.Get("X-Vigie-Key-Expires")); err == nil {
		k.once.Do(func() {
			k.env.Note("%s", k.env.Language().Text("Your API key expires on %s: ask an administrator for a new one.", FormatDate(end)))
		})
	}
	return res, nil
}
