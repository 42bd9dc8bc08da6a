package regiontest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/internal/testkit"
)

// This file plays the stories of knownmodel_test.go.

// writtenKnown take every kind of step, and keep the faults that were found.
var writtenKnown = map[string]string{
	"bail": `stop somebody; confirm; confirm; arrest; hand over; stop somebody elsewhere; confirm elsewhere; confirm elsewhere;
		meet him again elsewhere; arrest elsewhere; hand over elsewhere; hear of bail elsewhere; stop somebody; confirm; confirm`,
	"two men": `stop somebody elsewhere; confirm elsewhere; confirm elsewhere; arrest elsewhere; stop somebody; confirm; confirm;
		hand over elsewhere; release`,
	"listed again":   `stop somebody; confirm; confirm; arrest; hand over; list again and acquit; stop somebody; confirm; confirm`,
	"relisted":       `stop somebody; confirm; confirm; arrest; hand over; lift and relist`,
	"second service": `list for customs; stop somebody; confirm; confirm; arrest; confirm for customs; hand over; acquit and list again`,
	"dismissal":      `switch the link; stop somebody; confirm; dismiss; switch the link; confirm; arrest`,
	"late act":       `stop somebody; switch the link; dismiss; confirm; switch the link`,
	"handover abroad": `stop somebody elsewhere; confirm elsewhere; confirm elsewhere; stop somebody; confirm; confirm; arrest; hand over;
		arrest elsewhere; hand over elsewhere; switch the link; stop somebody; confirm; confirm; switch the link`,
	"theft of a post": `stop somebody; confirm; confirm; arrest; steal`,
}

// TestViewsStateOnlyWhatIsKnown plays stories of bail, listing again, a second service, dismissals and thefts. After each step it holds
// what owners and posts read against knownmodel_test.go.
func TestViewsStateOnlyWhatIsKnown(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for number, route := range []string{"own list", "partner's list", "partner's desk"} {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			start := knownEvents{isOtherDeskAbroad: route == "partner's desk"}
			var names []string
			for name := range writtenKnown {
				names = append(names, name)
			}
			slices.Sort(names)
			seed, begin, counts := *firstSeed, time.Now(), map[string]int{}
			hasMore := func() bool { return len(names) > 0 || seed < *firstSeed+*storyCount || time.Since(begin) < *playTime }
			takeStory := func() (name string, story []knownStep) {
				if len(names) > 0 {
					name, names = names[0], names[1:]
					return name, readKnownStory(t, start, writtenKnown[name])
				}
				seed++
				return fmt.Sprint(seed - 1), drawKnownStory(rand.New(rand.NewPCG(seed-1, uint64(number))), start)
			}
			// A region serves until its post is stolen, or a story has failed in it.
			for hasMore() {
				t.Run("region", func(t *testing.T) {
					world := openKnownWorld(t, route)
					for isUsable := true; isUsable && hasMore(); {
						name, story := takeStory()
						isUsable = world.playStory(t, name, start, story, counts)
					}
				})
			}
			t.Log("random stories:", seed-*firstSeed, "accepted steps:", counts)
		})
	}
}

func readKnownStory(t *testing.T, w knownEvents, text string) (story []knownStep) {
	for words := range strings.SplitSeq(text, ";") {
		name, isElsewhere := strings.CutSuffix(strings.TrimSpace(words), " elsewhere")
		next := knownStep{findKnownKind(name), edgeDesk}
		if isElsewhere {
			next.desk = otherDesk
		}
		if !w.takeStep(next) {
			t.Fatalf("%q makes no sense there", words)
		}
		story = append(story, next)
	}
	return story
}

// knownWorld is a region with its two desks. Both have the keeper of the warrants.
type knownWorld struct {
	region  *Region
	desks   [2]*desk
	customs *Account
	// partner is the country with which the owner shares his warrants.
	partner string
	random  *rand.Rand
}

func openKnownWorld(t *testing.T, route string) *knownWorld {
	r := Start(t, GuideShare, "watch.same_entry_per_day=100000", "watch.searches_per_day=1000000")
	w := &knownWorld{region: r, partner: "MLI", random: rand.New(rand.NewPCG(0, 0))}
	owner, other := r.Home, r.Home
	switch route {
	case "partner's list":
		owner, w.partner = r.Partner, "SEN"
	case "partner's desk":
		other = r.Partner
	}
	shared := desk{region: r, link: &r.PostLink, operations: &operationCounter{}, keeper: r.AddAccount(owner, "list.keeper", "keeper")}
	w.customs = r.AddAccount(r.Home, "customs.keeper", "keeper", "--service", "Douanes")
	for at, site := range []*Site{r.Post, other} {
		w.desks[at] = new(shared)
		w.desks[at].addStaff(site, deskNames[at][:4])
	}
	return w
}

func (d *desk) addStaff(site *Site, prefix string) {
	d.officer = d.region.AddAccount(site, prefix+".lane", "officer")
	d.supervisor = d.region.AddAccount(site, prefix+".office", "supervisor")
	d.colleague = d.region.AddAccount(site, prefix+".shift", "supervisor")
}

// knownPlayer takes the steps of one story.
type knownPlayer struct {
	*player
	*knownWorld
	known knownEvents
	// listings are the man's entries, the first first. stopRecords and discreetRecords are by the time of their stop.
	listings                     []string
	stopRecords, discreetRecords map[int]string
	discreetEntry                string
	leaver                       *Account
}

// playStory plays a story and counts its steps by kind. It reports whether the region can serve another.
func (w *knownWorld) playStory(t *testing.T, name string, start knownEvents, story []knownStep, counts map[string]int) (isUsable bool) {
	p := &knownPlayer{knownWorld: w, known: start, stopRecords: map[int]string{}, discreetRecords: map[int]string{}}
	p.player = &player{desk: w.desks[edgeDesk], t: t, random: w.random, began: time.Now(), isListed: map[string]bool{}}
	passed := 0
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case fault:
			t.Errorf("story %s, step %d of %q: %s", name, passed+1, story, cause)
		default:
			panic(cause)
		}
	}()
	p.identities[firstWarrant] = drawIdentity(w.random)
	p.leaver = w.desks[edgeDesk].colleague
	if slices.ContainsFunc(story, func(s knownStep) bool { return s.kind.name == "dismiss" }) {
		p.leaver = w.region.AddAccount(w.region.Post, fmt.Sprint("leaver.", w.random.IntN(1e8)), "supervisor")
	}
	p.addListing()
	for _, next := range story {
		p.known.takeStep(next)
		p.desk = w.desks[next.desk]
		next.kind.play(p, next.desk)
		await(p.listKnownFaults)
		counts[next.kind.name]++
		passed++
	}
	if p.known.isStolen {
		return false
	}
	p.endStory()
	return true
}

// endStory sends everybody away and lifts the warrants, so that a long run does not fill the posts.
func (p *knownPlayer) endStory() {
	for _, s := range p.known.stops {
		if s.isAtPost() {
			p.recordOn(s, "released")
		}
	}
	p.liftWarrant(firstWarrant)
	if p.known.hasCustoms {
		send[object](p.player, p.customs, "POST", "entries/"+p.discreetEntry+"/withdraw", object{"kind": "lifted", "reason": "it is over"})
	}
}

func (p *knownPlayer) awaitLists() {
	for _, p.desk = range p.desks {
		p.awaitList()
	}
}

func (p *knownPlayer) addListing() {
	entry := p.describeWarrant(firstWarrant)
	entry["releasable_to"], entry["case_reference"] = []string{p.partner}, fmt.Sprint("case ", p.knownWorld.random.IntN(1e8))
	p.noteEntry(firstWarrant, send[client.EntryWritten](p.player, p.keeper, "POST", "entries", entry))
	p.listings = append(p.listings, p.entries[firstWarrant])
	p.awaitLists()
}

func (p *knownPlayer) acquitAndList(int) {
	p.liftWarrant(firstWarrant)
	p.addListing()
}

func (p *knownPlayer) listAndAcquit(int) {
	p.addListing()
	p.entries[aliasWarrant] = p.listings[0]
	p.liftWarrant(aliasWarrant)
	p.awaitLists()
	p.awaitLastSearches()
}

func (p *knownPlayer) liftAndListAgain(int) {
	p.liftWarrant(firstWarrant)
	p.relistWarrant(firstWarrant)
	p.listings = append(p.listings, p.entries[firstWarrant])
	p.awaitLists()
	p.awaitLastSearches()
}

// awaitLastSearches waits until the desks have searched again whom they handed over, and their homes have what that has found.
func (p *knownPlayer) awaitLastSearches() {
	for _, s := range p.known.stops {
		await(func() string {
			a := send[client.Adjudication](p.player, p.desks[s.desk].supervisor, "GET", "adjudications/"+p.stopRecords[s.stoppedAt], nil)
			return pickWord(a.Unsent || a.Instruction.Order == client.OrderCheckValidity, "the last search of a stop is not done")
		})
	}
}

func (p *knownPlayer) listForCustoms(int) {
	entry := p.describeWarrant(firstWarrant)
	entry["action"], entry["releasable_to"] = "discreet_check", []string{}
	p.discreetEntry = send[client.EntryWritten](p.player, p.customs, "POST", "entries", entry).Id
	await(func() string {
		_, err := try[object](p.player, p.desks[edgeDesk].supervisor, "GET", "entries/"+p.discreetEntry, nil)
		return pickWord(err != nil, "the post lacks the entry of customs")
	})
}

func (p *knownPlayer) stopSomebody(int) {
	papers := p.identities[firstWarrant]
	probe := object{
		"names": []object{{"full": papers.name}}, "birth": object{"date": papers.birth}, "purpose": "border_check", "reason": "crossing",
	}
	var lead *client.Lead
	await(func() string {
		lead = send[client.Lead](p.player, p.officer, "POST", "match", probe)
		isFound := len(lead.Candidates) == 1 && lead.Candidates[0].EntryId == p.entries[firstWarrant]
		return pickWord(!isFound, "the man raises no lead on his present entry alone")
	})
	if len(lead.OpenReferrals) > 0 {
		panic(fault("the desk reads that somebody waits at the post, and nobody does"))
	}
	verdict := object{"receipt": lead.Receipt, "entry_id": p.entries[firstWarrant], "verdict": "possible"}
	taken := send[client.VerdictTaken](p.player, p.officer, "POST", "adjudications", verdict)
	attachment := object{"token": taken.AttachToken, "traveller": p.describePapers(smuggler)}
	send[struct{}](p.player, p.officer, "PUT", "adjudications/"+taken.Id+"/attachment", attachment)
	p.stopRecords[p.known.now] = taken.Id
}

func (p *knownPlayer) addConfirmation(desk int) {
	s, who := p.known.findLatest(desk), p.supervisor
	if s.confirmations == 1 {
		who = p.colleague
	}
	if s.confirmations == 1 && s.hasLeaver {
		who = p.leaver
	}
	p.giveVerdict(who, p.stopRecords[s.stoppedAt], "confirmed")
}

func (p *knownPlayer) takeMeasure(desk int) {
	s := *p.known.findLatest(desk)
	p.recordOn(s, s.measure)
}

func (p *knownPlayer) recordOn(s knownStop, measure string) {
	body := object{"measure": measure, "recipient": pickWord(measure == "handed_over", "Parquet de Tambacounda")}
	send[object](p.player, p.desks[s.desk].supervisor, "POST", "adjudications/"+p.stopRecords[s.stoppedAt]+"/follow-ups", body)
}

func (p *knownPlayer) sayFreed(desk int) {
	send[object](p.player, p.keeper, "POST", "stops/"+p.stopRecords[p.known.findLatest(desk).stoppedAt]+"/freed", object{})
}

// sayFreeAgain is refused until the post has heard of the earlier handover.
func (p *knownPlayer) sayFreeAgain(desk int) {
	record := p.stopRecords[p.known.findLatest(desk).stoppedAt]
	sendOnceReady[object](p.player, p.supervisor, "adjudications/"+record+"/verdicts", object{"verdict": "possible", "free_again": true})
}

func (p *knownPlayer) confirmForCustoms(desk int) {
	at := p.known.findLatest(desk).stoppedAt
	search := send[client.Adjudication](p.player, p.supervisor, "GET", "adjudications/"+p.stopRecords[at], nil).QueryId
	await(func() string {
		list := send[client.AdjudicationList](p.player, p.supervisor, "GET", "adjudications?entry_id="+p.discreetEntry, nil)
		for _, a := range list.Items {
			if a.QueryId == search {
				p.discreetRecords[at] = a.Id
				return ""
			}
		}
		return "the search has no discreet record"
	})
	p.giveVerdict(p.supervisor, p.discreetRecords[at], "confirmed")
}

// switchPostLink cuts or mends the link. Another man's warrant shows when the post has found its home again.
func (p *knownPlayer) switchPostLink(int) {
	if p.known.isCut {
		p.awaitSent()
		p.awaitFeed()
		p.link.Cut()
		return
	}
	p.link.Mend()
	p.awaitFeed()
}

// awaitFeed waits until the post has all that its home knows: a further entry, and the notes, such as who is held, which travel apart.
func (p *knownPlayer) awaitFeed() {
	p.identities[cousinsWarrant] = drawIdentity(p.knownWorld.random)
	entry := p.describeWarrant(cousinsWarrant)
	entry["releasable_to"] = []string{p.partner}
	p.noteEntry(cousinsWarrant, send[client.EntryWritten](p.player, p.keeper, "POST", "entries", entry))
	p.awaitList()
	r := p.knownWorld.region
	await(func() string { return pickWord(r.Post.SumNotes() != r.Home.SumNotes(), "a note is on its way") })
	p.liftWarrant(cousinsWarrant)
}

// awaitSent waits until the home has all acts of the post. The checks wait for no first confirmation, and no referral abroad.
func (p *knownPlayer) awaitSent() {
	for _, s := range p.known.stops {
		await(func() string {
			a := send[client.Adjudication](p.player, p.desks[s.desk].supervisor, "GET", "adjudications/"+p.stopRecords[s.stoppedAt], nil)
			return pickWord(a.Unsent, "an act has not left its post")
		})
	}
}

func (p *knownPlayer) dismissLeaver(int) {
	p.knownWorld.region.Home.Operator.OK("user", "disable", p.leaver.login)
}

func (p *knownPlayer) stealPost(int) {
	p.awaitSent()
	r := p.knownWorld.region
	r.Home.Operator.OK("cluster", "stolen", PostName, "--since", p.began.Format(time.RFC3339Nano))
	r.ReplacePost()
	p.desks[edgeDesk].addStaff(r.Post, "spare")
}
