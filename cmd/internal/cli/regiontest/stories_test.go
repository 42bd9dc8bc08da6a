package regiontest

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/internal/testsize"
)

var (
	storyCount    = flag.Uint64("stories", 2, "how many stories to play on each route")
	firstSeed     = flag.Uint64("seed", 0, "the seed of the first story")
	playTime      = flag.Duration("play", 0, "how long to go on with further stories")
	settleTimeout = flag.Duration("settle", time.Minute, "how long a desk may differ from the truth")
)

const storyLength = 14

// writtenStories take every kind of step, and keep the faults that random stories have found.
var writtenStories = []string{
	`refer the smuggler; change contact of the first warrant; confirm the smuggler; arrest the smuggler; join and rule out the namesake;
	list and link the alias warrant; lift the first warrant; lift the alias warrant; release the smuggler`,
	`skip and refer the namesake; lift and relist the first warrant; release in error the namesake; rule out the namesake`,
	`refer the cousin; dispute and confirm the cousin; arrest the cousin; merge and part the cousin's warrant; refer the smuggler;
	confirm the smuggler; merge and part the cousin's warrant; refer the namesake; confirm by a wrong photo the namesake`,
	`merge, refer and part the cousin; switch the link; join and split the namesake; dismiss and reopen the cousin;
	confirm the cousin; attach a stranger to the cousin; confirm and overrule the namesake; switch the link`,
	`refer the cousin; confirm the cousin; lift, relist and erase the cousin's warrant; link and unlink the cousin's warrant;
	lift and relist the cousin's warrant; merge and part the cousin's warrant; lift the cousin's warrant`,
	`refer the namesake; disclose the first warrant; suspend and resume the first warrant; misimport and undo the first warrant;
	drop from an edition and undo the first warrant; unshare and share the first warrant; mistype and restore the policy;
	clear, revoke and clear the namesake`,
	`list and link the alias warrant; refer the smuggler; confirm the smuggler; unlink and link the alias warrant; lift the first warrant`,
	`refer the smuggler; confirm the smuggler; arrest the smuggler; refer the cousin; list by phone and discard the first warrant;
	lift by courier the cousin's warrant; remove and pair the partner`,
	`refer the smuggler; confirm the smuggler; arrest with approval the smuggler; refer the cousin; refuse and accept the first warrant;
	pause and resume the partner; list and link the alias warrant; refuse and accept the first warrant`,
	`misreport and correct the passport; remove and report again the passport`,
	`switch the link; refer the cousin; dispute and confirm the cousin; switch the link`,
}

// TestStoriesKeepTheRules lets users act, err and correct themselves at a voter, a post and a partner. After each step, every
// traveller must have the order and the papers that model_test.go gives him.
func TestStoriesKeepTheRules(t *testing.T) {
	testsize.Mark(t, testsize.Medium)
	for number, route := range []string{"voter", "post", "partner", "partner with photos"} {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			d := openDesk(t, route)
			names := rand.New(rand.NewPCG(0, 0))
			counts := map[string]int{}
			played := 0
			for i, text := range writtenStories {
				t.Run(fmt.Sprint("written ", i), func(t *testing.T) {
					d.checkStory(t, names, d.readStory(t, text), counts)
					played++
				})
			}
			if played == len(writtenStories) && !t.Failed() {
				d.operations.checkAllCalled(t)
			}
			for seed, begin := *firstSeed, time.Now(); seed < *firstSeed+*storyCount || time.Since(begin) < *playTime; seed++ {
				story := drawStory(rand.New(rand.NewPCG(seed, uint64(number))), storyLength, d.canPlay)
				t.Run(fmt.Sprint(seed), func(t *testing.T) { d.checkStory(t, names, story, counts) })
			}
			t.Log("accepted steps:", counts)
		})
	}
}

func (d *desk) canPlay(kind *stepKind) bool { return d.link != nil || kind.name != "switch" }

func (d *desk) readStory(t *testing.T, text string) (story []step) {
	w := newTruth()
	for words := range strings.SplitSeq(text, ";") {
		name, subject, _ := strings.Cut(strings.TrimSpace(words), " the ")
		kind := &stepKinds[slices.IndexFunc(stepKinds, func(k stepKind) bool { return k.name == name })]
		next := step{kind, slices.Index(kind.subjects, subject)}
		if !w.takeStep(next) {
			t.Fatalf("%q makes no sense there", words)
		}
		if d.canPlay(kind) {
			story = append(story, next)
		}
	}
	return story
}

func openDesk(t *testing.T, route string) *desk {
	share := GuideShare
	route, sharesPhotos := strings.CutSuffix(route, " with photos")
	if sharesPhotos {
		share += ",photo"
	}
	r := Start(t, share)
	site := map[string]*Site{"voter": r.Home, "post": r.Post, "partner": r.Partner}[route]
	return &desk{
		region:     r,
		isAbroad:   site == r.Partner,
		operations: newOperationCounter(t),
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
	t.Logf("step %d of %q: %s", passed+1, story, found)
	story = shrinkStory(story[:min(passed+1, len(story))], func(shorter []step) bool {
		_, again := d.playStory(t, names, shorter)
		found = cmp.Or(again, found)
		return again != ""
	})
	t.Errorf("after %q: %s", story, found)
}

// playStory returns how many steps have passed, and the fault of the next.
func (d *desk) playStory(t *testing.T, names *rand.Rand, story []step) (passed int, found fault) {
	p := &player{desk: d, t: t, truth: newTruth(), random: names, began: time.Now(), isListed: map[string]bool{}}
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
			await(func() string { return cmp.Or(p.findFault(person), p.findTaskFault(person)) })
		}
		passed++
	}
	p.clearUp()
	return passed, ""
}

func TestUnlinkingTwiceDoesNotRestoreTheWrongLink(t *testing.T) {
	testsize.Mark(t, testsize.Medium)
	names := rand.New(rand.NewPCG(0, 0))
	p := &player{desk: openDesk(t, "voter"), t: t, began: time.Now(), isListed: map[string]bool{}}
	for _, warrant := range []int{firstWarrant, cousinsWarrant} {
		p.identities[warrant] = drawIdentity(names)
		p.listWarrant(warrant)
	}
	p.liftAndRelist(cousinsWarrant)
	p.linkAndUnlink(cousinsWarrant)
	p.liftWarrant(firstWarrant)
	p.patchWarrant(cousinsWarrant, object{"same_person_as": "none"})
	p.relistWarrant(firstWarrant)
	if len(p.readEntry(p.entries[cousinsWarrant]).OtherWarrants) > 0 {
		t.Error("the cousin is linked with the smuggler again")
	}
}
