package regionalbench

import (
	"errors"
	"flag"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

var postCount = flag.Int("posts", 45, "the edge posts")

const (
	// importedMeanwhile is how many documents are imported while entries are withdrawn.
	importedMeanwhile = 10_000
	withdrawals       = 3
	mebibyte          = 1 << 20
)

// fleet is a country with edge posts. All ask the first voter, which is the worst case for its memory.
type fleet struct {
	*homeCountry
	posts []*clustertest.Cluster
	// link counts the bytes of the first post.
	link benchmarks.LinkCounter
	// listed counts the entries in force.
	listed int
}

// BenchmarkPosts compares a home with all its posts to the same home with one.
func BenchmarkPosts(b *testing.B) {
	f := &fleet{homeCountry: startCountry(b), listed: *entryCount}
	f.importStaff(*postCount)
	// The import's garbage would make the home with one post look larger than it is.
	for voter := range f.home.Len() {
		must(b, f.home.Stop(voter))
		must(b, f.home.Restart(b.Context(), voter))
	}
	counted, err := net.Listen("tcp", "127.0.0.1:0")
	must(b, err)
	defer counted.Close()
	go f.link.Relay(counted, f.home.PartnerAddr(0))

	f.addPost(counted.Addr().String())
	f.awaitList(*documentCount, f.posts[0])
	one := measureMachine(b, f.home, "a voter with one post")
	measureMachine(b, f.posts[0], "a post")
	b.Logf("the first list has cost the link %.1f MiB", float64(f.link.Load())/mebibyte)
	f.measureSearches()
	for len(f.posts) < *postCount {
		f.addPost(f.home.PartnerAddr(0))
		f.awaitList(*documentCount, f.posts[max(len(f.posts)-4, 0)]) // Four fetch their lists at a time.
	}
	f.awaitList(*documentCount, f.posts...)
	all := measureMachine(b, f.home, fmt.Sprintf("a voter with %d posts", len(f.posts)))
	reportAtMost(b, all.resident/one.resident, 2, "memory-ratio")
	reportAtMost(b, all.registry/one.registry, 2, "registry-ratio")
	f.measureWithdrawals()
}

func (f *fleet) addPost(address string) {
	var out client.EdgePostInvitation
	f.call(f.home, "POST", "/v1/edge-posts", map[string]any{"name": namePost(len(f.posts)), "addresses": []string{address}}, &out)
	f.posts = append(f.posts, startCluster(f.b, clustertest.Options{Nodes: 1, Feed: out.Invitation}))
}

// countRecords returns how many entries and documents a post holds.
func (f *fleet) countRecords(post *clustertest.Cluster) (entries, documents int, err error) {
	var status client.ClusterStatus
	err = benchmarks.CallPatiently(f.b.Context(), post, 0, "GET", "/v1/cluster", nil, &status)
	for _, list := range status.Partners {
		documents += int(list.Reports)
	}
	return status.Stamp.Entries, documents, err
}

// awaitList waits until each post has exactly the entries in force, and at least so many documents.
func (f *fleet) awaitList(wantDocuments int, posts ...*clustertest.Cluster) {
	must(f.b, errors.Join(eval.RunEach(len(posts), func(i int) error {
		return eval.Poll(f.b.Context(), 500*time.Millisecond, func() (bool, error) {
			entries, documents, err := f.countRecords(posts[i])
			return entries == f.listed && documents >= wantDocuments, err
		})
	})...))
}

// machine has the sizes of a node, in MiB.
type machine struct{ resident, registry float64 }

func measureMachine(b *testing.B, c *clustertest.Cluster, name string) machine {
	file, err := os.Stat(filepath.Join(c.Dir(0), "data", "registry.db"))
	must(b, err)
	readMemory := func(key string) float64 {
		return float64(eval.ReadKilobytes(fmt.Sprintf("/proc/%d/status", c.PID(0)), key)) / 1024
	}
	m := machine{resident: readMemory("VmRSS"), registry: float64(file.Size()) / mebibyte}
	b.Logf("%s: %.0f MiB resident, of which %.0f are not files; registry %.0f MiB", name, m.resident, readMemory("RssAnon"), m.registry)
	return m
}

func (f *fleet) measureWithdrawals() {
	var page struct{ Items []benchmarks.ListedEntry }
	f.call(f.home, "GET", fmt.Sprint("/v1/entries?limit=", 2*withdrawals), nil, &page)
	reportAtMost(f.b, f.timeWithdrawals(page.Items[:withdrawals]), 10, "withdrawal-s")

	// The first half of the import is at home already, so every post has a backlog when the first withdrawal is made.
	half, end := *documentCount+importedMeanwhile/2, *documentCount+importedMeanwhile
	must(f.b, f.importDocuments(*documentCount, half))
	imported := make(chan error, 1)
	go func() { imported <- f.importDocuments(half, end) }()
	reportAtMost(f.b, f.timeWithdrawals(page.Items[withdrawals:]), 10, "withdrawal-in-import-s")
	must(f.b, <-imported)
	f.awaitList(end, f.posts...)
}

// timeWithdrawals returns the longest time from the request to withdraw an entry until the last post has dropped it, in seconds.
func (f *fleet) timeWithdrawals(entries []benchmarks.ListedEntry) (longest float64) {
	for _, e := range entries {
		began := time.Now()
		f.call(f.home, "POST", "/v1/entries/"+e.ID+"/withdraw", map[string]any{"kind": "mistaken", "reason": "benchmark"}, nil)
		f.listed--
		f.awaitList(0, f.posts...)
		took := time.Since(began).Seconds()
		_, documents, err := f.countRecords(f.posts[0])
		must(f.b, err)
		f.b.Logf("a withdrawal took %.1f s; the first post then had %d documents", took, documents)
		longest = max(longest, took)
	}
	return longest
}
