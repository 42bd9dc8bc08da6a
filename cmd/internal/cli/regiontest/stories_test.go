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

	"vigie/internal/testkit"
)

var (
	storyCount    = flag.Uint64("stories", 2, "how many stories to play on each route")
	firstSeed     = flag.Uint64("seed", 0, "the seed of the first story")
	playTime      = flag.Duration("play", 0, "how long to go on with further stories")
	onlyLosses    = flag.Bool("losses", false, "play only the stories with a restore or a recovery, which have the odd seeds")
	onlyCases     = flag.Bool("cases", false, "play only the stories about one case, of which each seed has one")
	shrinks       = flag.Bool("shrink", true, "look for the shortest part of a failed story that fails too")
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
	`refer the smuggler; suspend, resume and cut the first warrant; confirm the smuggler; switch the link; refer the cousin;
	expire, extend and cut the cousin's warrant; switch the link; lift, relist and cut the cousin's warrant; switch the link`,
	`misreport and correct the passport; remove and report again the passport`,
	`switch the link; refer the cousin; dispute and confirm the cousin; switch the link`,
}

// TestStoriesKeepTheRules lets users act, err and correct themselves at a voter, a post and a partner. After each step, every
// traveller must have the order and the papers that model_test.go gives him. In some stories a home goes back in time, and the rule of
// lossmodel_test.go holds. Others are about what the owner of a warrant reads, by casemodel_test.go.
func TestStoriesKeepTheRules(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for number, route := range []string{"voter", "post", "partner", "partner with photos"} {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			d := openDesk(t, route)
			d.cases = d.openCaseDesks(route)
			names := rand.New(rand.NewPCG(0, 0))
			counts := map[string]int{}
			played := 0
			for i, text := range writtenStories {
				if *onlyLosses || *onlyCases {
					break
				}
				t.Run(fmt.Sprint("written ", i), func(t *testing.T) {
					d.checkStory(t, names, newTruth(), d.readStory(t, newTruth(), stepKinds, text), counts)
					played++
				})
			}
			start := newLossTruth(d.setting)
			for i, text := range writtenLosses[d.setting] {
				if *onlyCases {
					break
				}
				t.Run(fmt.Sprint("loss ", i), func(t *testing.T) {
					d.checkStory(t, names, start, d.readStory(t, start, lossKinds, text), counts)
					played++
				})
			}
			if played == len(writtenStories)+len(writtenLosses[d.setting]) && !t.Failed() {
				d.operations.checkAllCalled(t)
			}
			for seed, begin := *firstSeed, time.Now(); seed < *firstSeed+*storyCount || time.Since(begin) < *playTime; seed++ {
				if !*onlyLosses {
					start := newCaseTruth(d.cases.bureau != nil)
					story := drawCaseStory(rand.New(rand.NewPCG(seed, uint64(number))), start, d.canPlay)
					t.Run(fmt.Sprint("case ", seed), func(t *testing.T) { d.checkStory(t, names, start, story, counts) })
				}
				if *onlyCases {
					continue
				}
				random := rand.New(rand.NewPCG(seed, uint64(number)))
				if seed%2 == 1 {
					story := drawLossStory(random, start)
					t.Run(fmt.Sprint(seed), func(t *testing.T) { d.checkStory(t, names, start, story, counts) })
				} else if !*onlyLosses {
					story := drawStory(random, storyLength, d.canPlay)
					t.Run(fmt.Sprint(seed), func(t *testing.T) { d.checkStory(t, names, newTruth(), story, counts) })
				}
			}
			t.Log("accepted steps:", counts)
		})
	}
}

func (d *desk) canPlay(kind *stepKind) bool {
	return d.link != nil || (kind.name != "switch" && !strings.HasSuffix(kind.name, " and cut"))
}

func (d *desk) readStory(t *testing.T, w truth, kinds []stepKind, text string) (story []step) {
	for words := range strings.SplitSeq(text, ";") {
		name, subject, _ := strings.Cut(strings.TrimSpace(words), " the ")
		kind := &kinds[slices.IndexFunc(kinds, func(k stepKind) bool { return k.name == name && slices.Contains(k.subjects, subject) })]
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
	share, setting := GuideShare, lossSettings[route]
	route, sharesPhotos := strings.CutSuffix(route, " with photos")
	if sharesPhotos {
		share += ",photo"
	}
	// The stories with a loss search for the same people after every step, which must not be taken for browsing.
	r := Start(t, share, "watch.same_entry_per_day=100000", "watch.searches_per_day=1000000")
	site := map[string]*Site{"voter": r.Home, "post": r.Post, "partner": r.Partner}[route]
	d := &desk{
		region:     r,
		isAbroad:   site == r.Partner,
		operations: newOperationCounter(t),
		link:       map[string]*Link{"post": &r.PostLink, "partner": &r.PartnerLink}[route],
		keeper:     r.AddAccount(r.Home, "list.keeper", "administrator"),
		officer:    r.AddAccount(site, "first.line", "officer"),
		supervisor: r.AddAccount(site, "second.line", "supervisor"),
		colleague:  r.AddAccount(site, "night.shift", "supervisor"),
	}
	d.prepareLosses(setting)
	return d
}

// checkStory plays a story and counts its steps by kind. If it fails, the test reports the shortest part that does.
func (d *desk) checkStory(t *testing.T, names *rand.Rand, start truth, story []step, counts map[string]int) {
	passed, found := d.playStory(t, names, start, story)
	for _, s := range story[:passed] {
		counts[s.kind.name]++
	}
	if found == "" {
		return
	}
	t.Logf("step %d of %q: %s", passed+1, story, found)
	if !*shrinks {
		t.FailNow()
	}
	firstLine, _, _ := strings.Cut(string(found), "\n")
	story = shrinkStory(start, story[:min(passed+1, len(story))], func(shorter []step) bool {
		_, again := d.playStory(t, names, start, shorter)
		// A loss or a case can break several rules at once. The shorter story must still break the first.
		if (start.setting != noLoss || start.isCase) && !strings.Contains(string(again), firstLine) {
			return false
		}
		found = cmp.Or(again, found)
		return again != ""
	})
	t.Errorf("after %q: %s", story, found)
}

// playStory returns how many steps have passed, and the fault of the next.
func (d *desk) playStory(t *testing.T, names *rand.Rand, start truth, story []step) (passed int, found fault) {
	p := &player{desk: d, t: t, truth: start, random: names, began: time.Now(), isListed: map[string]bool{}}
	defer func() {
		if p.truth.isCut {
			d.link.Mend()
		}
		if p.truth.losses > 0 {
			d.reopenRegion(t)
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
	if start.isCase {
		p.playCaseStory(story, &passed)
		return passed, ""
	}
	if start.setting != noLoss {
		p.playLossStory(story, &passed)
		return passed, ""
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
	testkit.MarkSize(t, testkit.Medium)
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
