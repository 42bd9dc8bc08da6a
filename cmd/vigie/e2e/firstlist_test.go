//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist/feed"
)

// firstListSize takes three frames.
const firstListSize = 2*feed.FrameLeaves + 20

// newPostWithoutList joins a post to the home of o, over a link that is cut right after the join, and stops it.
// binary is "" for this version.
func newPostWithoutList(o *outpost, name, binary string) *outpost {
	t := o.t
	p := &outpost{t: t, home: o.home, homeV: o.homeV, served: o.served, link: clustertest.NewLink(t)}
	p.link.LeadOnceTo(o.served)
	var in client.EdgePostInvitation
	must(t, json.Unmarshal([]byte(o.homeV.ok("cluster", "post", "add", name, "--address", p.link.Addr(), "--json")), &in))
	p.post = startNodes(t, clustertest.Options{Nodes: 1, Feed: in.Invitation, Binary: binary})
	p.postV = newCLI(t, p.post)
	must(t, p.post.Stop(0)) // Otherwise it would try ever more rarely.
	return p
}

// enrolFirstList adds the entries of the first list with the numbers from first up to end.
func (o *outpost) enrolFirstList(first, end int) {
	for _, e := range demo.SpecimenEntries(firstListSize, time.Now())[first:end] {
		call(o.t, o.home, 0, "POST", "/v1/entries", mustJSON(o.t, list.EntryInput(&e))).expect(o.t, http.StatusCreated)
	}
}

// backUpNode makes a backup of a cluster's first node, and returns the paths of the backup and of its key.
func backUpNode(v *cli, c *clustertest.Cluster) (file, key string) {
	dir := v.t.TempDir()
	file, key = filepath.Join(dir, "b.vigie"), filepath.Join(dir, "key.txt")
	var made struct{ Recipient string }
	must(v.t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", key, "--json")), &made))
	v.ok("backup", "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	return file, key
}

// backUpHome returns a function that stops the home, restores the backup elsewhere, and leads the links of the posts there.
func (o *outpost) backUpHome() (restore func(posts ...*outpost) *cli) {
	t := o.t
	file, key := backUpNode(o.homeV, o.home)
	return func(posts ...*outpost) *cli {
		must(t, o.home.Stop(0))
		addr := freeAddr(t)
		restored := serveRestored(t, o.homeV, file, key, addr)
		for _, p := range posts {
			p.homeV = restored
			p.link.LeadTo(addr)
		}
		return restored
	}
}

func countHeld(p *outpost) int {
	status, err := p.post.Status(p.t.Context(), 0)
	must(p.t, err)
	return int(status.Stamp.Entries)
}

// fetchBytes starts a post, and lets it fetch its list until so many bytes have passed.
func fetchBytes(p *outpost, bytes int) {
	p.link.LeadAwhileTo(p.served, bytes)
	must(p.t, p.post.Restart(p.t.Context(), 0))
	p.until("the cut", p.link.IsCut)
}

// awaitWholeList waits until a post holds all that its home shows it.
func awaitWholeList(p *outpost, name string, atLeast int) {
	p.until("the whole list at "+name, func() bool {
		var list client.EdgePostList
		must(p.t, json.Unmarshal([]byte(p.homeV.ok("cluster", "post", "list", name, "--json")), &list))
		seen, held := list.Items[0], countHeld(p)
		isCurrent := !seen.ListCurrentAt.IsZero() && !seen.InQuarantine && seen.VerifiedSize == seen.Size
		return isCurrent && held >= atLeast && int64(held) == seen.Records
	})
	p.postV.lacks(strings.ToLower(p.postV.ok("status")), "quarantine")
}

// The bytes after which a first list is cut.
const (
	cutInHandshake  = 500
	cutInFirstFrame = 12 << 10
	cutInLaterFrame = 38 << 10
)

// TestE2EFirstListOutlastsARestore cuts the first lists of three posts at different steps, and restores their home.
// The backup is older than their first requests, which give their feeds another log.
func TestE2EFirstListOutlastsARestore(t *testing.T) {
	t.Parallel()
	for _, backedUp := range []int{firstListSize, 5} {
		t.Run(fmt.Sprint(backedUp, " entries in the backup"), func(t *testing.T) {
			t.Parallel()
			o := newOutpost(t)
			cuts := []int{cutInHandshake, cutInFirstFrame, cutInLaterFrame}
			var posts []*outpost
			for i := range cuts {
				posts = append(posts, newPostWithoutList(o, fmt.Sprint("post", i), ""))
			}
			o.enrolFirstList(0, backedUp)
			restore := o.backUpHome()
			o.enrolFirstList(backedUp, firstListSize)
			for i, p := range posts {
				fetchBytes(p, cuts[i])
			}
			posts[2].until("a frame", func() bool { return countHeld(posts[2]) > 0 })
			held := []int{countHeld(posts[0]), countHeld(posts[1]), countHeld(posts[2])}
			if held[0]+held[1] > 0 || held[2] > 2*feed.FrameLeaves {
				t.Fatalf("the cuts have missed their steps: the posts hold %v entries", held)
			}

			restored := restore(posts...)
			for i := range posts {
				restored.ok("cluster", "confirm", "--post", fmt.Sprint("post", i), "--reason", "called the post")
			}
			restored.ok("entry", "add", writeFile(t, filepath.Join(t.TempDir(), "entry.json"), []byte(exampleEntry(t))))
			for i, p := range posts {
				awaitWholeList(p, fmt.Sprint("post", i), backedUp+1)
			}
		})
	}
}

// TestE2EWholeFirstListOutlastsARestore restores a backup that is older than the first request of a post, which has had its whole list
// since. The post's leaves lie in another log, in which new entries may stand before those of the backup.
func TestE2EWholeFirstListOutlastsARestore(t *testing.T) {
	t.Parallel()
	const backedUp = 5
	for _, total := range []int{backedUp, 4 * backedUp} {
		t.Run(fmt.Sprint(total, " entries at the post"), func(t *testing.T) {
			t.Parallel()
			o := newOutpost(t)
			p := newPostWithoutList(o, "kidira", "")
			o.enrolFirstList(0, backedUp)
			restore := o.backUpHome()
			o.enrolFirstList(backedUp, total)
			p.link.LeadTo(o.served)
			must(t, p.post.Restart(t.Context(), 0))
			awaitWholeList(p, "kidira", total)

			restored := restore(p)
			p.until("the post's answer", func() bool { return !strings.Contains(restored.ok("country", "returned"), "has not answered") })
			restored.lacks(restored.ok("country", "returned"), "could not be recovered")
			if got := strings.Count(restored.ok("entry", "list", "--status", "active"), "SEN-"); got != total {
				t.Errorf("the restored home has %d entries in force, want %d", got, total)
			}
			restored.ok("cluster", "confirm", "--post", "kidira", "--reason", "called the post")
			restored.ok("entry", "add", writeFile(t, filepath.Join(t.TempDir(), "entry.json"), []byte(exampleEntry(t))))
			awaitWholeList(p, "kidira", total+1)
		})
	}
}
