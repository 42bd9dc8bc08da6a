package regiontest

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"vigie/internal/testsize"
)

var (
	storyCount    = flag.Uint64("stories", 4, "how many stories to play on each route")
	withUnmended  = flag.Bool("unmended", false, "also make the mistakes that Vigie cannot take back")
	settleTimeout = flag.Duration("settle", 30*time.Second, "how long a desk may differ from the truth")
)

const storyLength = 10

// TestStoriesKeepTheRules lets users act, err and correct themselves at a voter, a post and a partner. After each step, every
// traveller must have the order and the papers that model_test.go gives him.
func TestStoriesKeepTheRules(t *testing.T) {
	testsize.Mark(t, testsize.Medium)
	for number, route := range []string{"voter", "post", "partner"} {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			d := openDesk(t, route)
			names := rand.New(rand.NewPCG(0, 0))
			counts := map[string]int{}
			for seed := range *storyCount {
				story := drawStory(rand.New(rand.NewPCG(seed, uint64(number))), storyLength, func(kind *stepKind) bool {
					lacksLink := d.link == nil && kind.name == "switch"
					return !lacksLink && (*withUnmended || !kind.isUnmended)
				})
				t.Run(fmt.Sprint(seed), func(t *testing.T) { d.checkStory(t, names, story, counts) })
			}
			t.Run("linked after the arrest", func(t *testing.T) {
				story := []step{
					makeStep("refer", smuggler), makeStep("confirm", smuggler), makeStep("arrest", smuggler),
					makeStep("list and link", aliasWarrant), makeStep("lift", firstWarrant), makeStep("lift", aliasWarrant),
				}
				d.checkStory(t, names, story, counts)
			})
			t.Run("ruled out after a relisting", func(t *testing.T) {
				story := []step{makeStep("refer", namesake), makeStep("lift and relist", firstWarrant), makeStep("rule out", namesake)}
				d.checkStory(t, names, story, counts)
			})
			t.Log("accepted steps:", counts)
		})
	}
}

func makeStep(kind string, subject int) step {
	return step{&stepKinds[slices.IndexFunc(stepKinds, func(k stepKind) bool { return k.name == kind })], subject}
}

func openDesk(t *testing.T, route string) *desk {
	r := Start(t, GuideShare)
	site := map[string]*Site{"voter": r.Home, "post": r.Post, "partner": r.Partner}[route]
	return &desk{
		link:       map[string]*Link{"post": &r.PostLink, "partner": &r.PartnerLink}[route],
		keeper:     r.AddAccount(r.Home, "list.keeper", "administrator"),
		officer:    r.AddAccount(site, "first.line", "officer"),
		supervisor: r.AddAccount(site, "second.line", "supervisor"),
		colleague:  r.AddAccount(site, "night.shift", "supervisor"),
	}
}

// checkStory plays a story and counts its steps by kind. If it fails, the test reports the shortest part that does.
func (d *desk) checkStory(t *testing.T, names *rand.Rand, story []step, counts map[string]int) {
	passed, found := d.playStory(t, names, story)
	for _, s := range story[:passed] {
		counts[s.kind.name]++
	}
	if found == "" {
		return
	}
	story = shrinkStory(story[:min(passed+1, len(story))], func(shorter []step) bool {
		_, again := d.playStory(t, names, shorter)
		found = cmp.Or(again, found)
		return again != ""
	})
	t.Errorf("after %q: %s", story, found)
}

// playStory returns how many steps have passed, and the fault of the next.
func (d *desk) playStory(t *testing.T, names *rand.Rand, story []step) (passed int, found fault) {
	p := &player{desk: d, t: t, truth: newTruth(), isListed: map[string]bool{}}
	defer func() {
		if p.truth.isCut {
			d.link.Mend()
		}
		switch cause := recover().(type) {
		case nil:
		case fault:
			found = cause
		default:
			panic(cause)
		}
	}()
	for warrant := range p.identities {
		p.identities[warrant] = drawIdentity(names)
	}
	p.listWarrant(firstWarrant)
	p.listWarrant(cousinsWarrant)
	p.awaitList()
	for _, s := range story {
		p.truth.takeStep(s)
		s.kind.play(p, s.subject)
		p.awaitList()
		for person := range personNames {
			await(func() string { return p.findFault(person) })
		}
		passed++
	}
	return passed, ""
}
