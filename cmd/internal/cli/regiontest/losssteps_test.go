package regiontest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli/clitest"
)

// This file plays the steps of lossmodel_test.go.

// lossSettings says by route which home goes back.
var lossSettings = map[string]lossSetting{
	"voter": voterLoses, "post": postLosesHome, "partner": partnerLoses, "partner with photos": ownerLoses,
}

// writtenLosses are few for each setting, because a loss takes seconds.
var writtenLosses = map[lossSetting][]string{
	voterLoses: {
		`restore the first state; back up the home; restore the last state`,
		`refer the cousin; confirm and arrest the cousin; back up the home; refuse the cousin's warrant; disable the account;
		refer the smuggler; confirm the smuggler; recover the last state`,
		`refer the namesake; rule out the namesake; give the clearance; restore the first state; confirm the clearances`,
	},
	postLosesHome: {
		`refer the namesake; confirm and arrest the namesake; rule out by fingerprints at home the namesake; release at home the namesake;
		restore the first state`,
		`refer the namesake; rule out the namesake; give the clearance; back up the home; revoke the clearance; restore the last state`,
		`refer the smuggler; confirm and arrest the smuggler; refer the cousin; confirm at home the cousin; back up the home;
		lift the first warrant; refuse the cousin's warrant; restore the last state`,
		`switch the link; refer the smuggler; confirm and arrest the smuggler; lift the first warrant; restore the first state`,
	},
	partnerLoses: {
		`refer the namesake; confirm and arrest the namesake; refer the cousin; back up the home; refuse the cousin's warrant;
		rule out by fingerprints at home the namesake; switch the link; restore the last state`,
	},
	ownerLoses: {
		`refer the smuggler; confirm and arrest the smuggler; back up the home; lift the first warrant; release the smuggler;
		erase the first warrant; restore the last state`,
	},
}

// clearedDocument is the number of the namesake's passport.
const clearedDocument = "C40817263"

// lossDesk is what a desk needs for the stories with a loss.
type lossDesk struct {
	setting lossSetting
	// sites, searchers and readers are by place. The readers are supervisors.
	sites              [3]*Site
	searchers, readers [3]*Account
	// centreColleague is the second supervisor at the home of the desk's country.
	centreColleague *Account
}

// savedCopy is a state of the home, as a backup and as the folder of a voter that fell behind.
type savedCopy struct {
	backup clitest.Backup
	folder string
}

func (d *desk) prepareLosses(setting lossSetting) {
	r, w := d.region, newLossTruth(setting)
	d.setting = setting
	d.sites = [3]*Site{atHome: r.Home, atPost: r.Post, abroad: r.Partner}
	if setting == partnerLoses {
		d.sites[atHome] = r.Partner
	}
	for _, at := range w.listPlaces(liftingTopic) {
		d.searchers[at], d.readers[at] = d.officer, d.supervisor
		if at != w.findDesk() {
			d.searchers[at] = r.AddAccount(d.sites[at], fmt.Sprint("officer.", at), "officer")
			d.readers[at] = r.AddAccount(d.sites[at], fmt.Sprint("supervisor.", at), "supervisor")
		}
	}
	d.centreColleague = d.colleague
	if setting == postLosesHome {
		d.centreColleague = r.AddAccount(r.Home, "centre.night", "supervisor")
	}
}

// playLossStory plays a story and then what is left to do, and counts the steps of the story that have passed.
func (p *player) playLossStory(story []step, passed *int) {
	p.ahead = slices.Concat(story, listClosingSteps(p.truth, story))
	p.beginLossStory()
	for len(p.ahead) > 0 {
		next := p.ahead[0]
		p.ahead = p.ahead[1:]
		p.before = p.truth
		p.truth.takeStep(next)
		if *passed == len(story) {
			p.t.Log("at the end:", next)
		}
		next.kind.play(p, next.subject)
		await(p.listLossFaults)
		*passed = min(*passed+1, len(story))
	}
	p.endLossStory()
}

// findKeeper returns who keeps a warrant. The cousin's is never of the desk's country.
func (p *player) findKeeper(warrant int) *Account {
	if warrant == cousinsWarrant && !p.isAbroad {
		return p.region.Partner.Operator
	}
	return p.keeper
}

func (p *player) beginLossStory() {
	for _, warrant := range []int{firstWarrant, cousinsWarrant} {
		entry, keeper := p.describeWarrant(warrant), p.findKeeper(warrant)
		if keeper != p.keeper {
			entry["releasable_to"] = []string{"SEN"}
		}
		p.entries[warrant] = send[client.EntryWritten](p, keeper, "POST", "entries", entry).Id
	}
	p.leaver = fmt.Sprint("leaver.", p.random.IntN(1e9))
	args := []string{"user", "add", p.leaver, "--role", "officer"}
	if p.setting != partnerLoses {
		args = append(args, "--post", PostName)
	}
	p.sites[atHome].Operator.OK(args...)
	await(p.listLossFaults)
	p.saveState(firstState)
}

// endLossStory sends everybody away and lifts the warrants, so that a long run does not fill the post.
func (p *player) endLossStory() {
	for person, at := range p.truth.stages {
		if at.isAtPost() {
			p.releaseTraveller(person)
		}
	}
	if p.truth.inForce[firstWarrant] {
		p.liftForGood(firstWarrant)
	}
	p.liftForGood(cousinsWarrant)
}

// saveState makes only those copies of the home that a later step goes back to.
func (p *player) saveState(state int) {
	var isRestored, isRecovered bool
	for _, s := range p.ahead {
		if s.kind.name == "back up" && state == lastState {
			break
		}
		isRestored = isRestored || (s.kind.name == "restore" && s.subject == state)
		isRecovered = isRecovered || (s.kind.name == "recover" && s.subject == state)
	}
	if isRestored {
		p.copies[state].backup = p.sites[atHome].BackUp()
	}
	if isRecovered {
		p.copies[state].folder = p.sites[atHome].CopyData()
	}
}

func (p *player) backUp(int) { p.saveState(lastState) }

func (p *player) restore(state int) {
	p.awaitNotesAtPost()
	p.region.Restore(p.sites[atHome], p.copies[state].backup)
	p.awaitPostsAnswer()
}

func (p *player) recoverVoter(state int) {
	p.awaitNotesAtPost()
	p.region.Recover(p.sites[atHome], p.copies[state].folder)
	p.awaitPostsAnswer()
}

// awaitNotesAtPost waits until a linked post has copied its home's decisions, which travel apart from the list. No check waits for
// an erasure there, since the post has dropped the entry when it ended. An unconfirmed post keeps notes of its own.
func (p *player) awaitNotesAtPost() {
	if p.before.isPostLinked() && !p.before.isPostUnconfirmed {
		await(func() string {
			return pickWord(p.region.Post.SumNotes() != p.region.Home.SumNotes(), "a note is on its way")
		})
	}
}

// switchAfterLoss is switchLink for a post that may not know of a loss yet.
func (p *player) switchAfterLoss(int) {
	p.switchLink(0)
	p.awaitPostsAnswer()
}

// awaitPostsAnswer waits until a linked post has met the new home. Before that, the post would pass every check with its old state.
func (p *player) awaitPostsAnswer() {
	if p.truth.isPostLinked() {
		p.awaitNoTask(p.t, "post_silent")
	}
}

// listTasks returns the subject of each task that the administrator has after a loss, by its code.
func (d *desk) listTasks(t *testing.T) map[string]string {
	status, err := client.Answer[struct {
		Tasks []client.TheftTask `json:"recovery_tasks"`
	}](d.sites[atHome].API.GetCluster(t.Context()))
	must(t, err)
	tasks := map[string]string{}
	for _, task := range status.Tasks {
		tasks[string(task.Code)] = task.Subject
	}
	return tasks
}

func (d *desk) hasTask(t *testing.T, code string) bool {
	_, isOpen := d.listTasks(t)[code]
	return isOpen
}

// awaitNoTask waits longer than a short -settle, because a node waits for some time before it calls a lost home again.
func (d *desk) awaitNoTask(t *testing.T, code string) {
	for begin := time.Now(); d.hasTask(t, code); time.Sleep(50 * time.Millisecond) {
		if time.Since(begin) > max(*settleTimeout, 30*time.Second) {
			t.Fatalf("the task %s stays. The partners say:\n%s%s", code, d.region.Home.Operator.OK("partner", "status"),
				d.region.Partner.Operator.OK("partner", "status"))
		}
	}
}

func (p *player) confirmRestore(body object) {
	body["reason"] = "checked"
	send[object](p, p.sites[atHome].Operator, "POST", "cluster/confirmations", body)
}

func (p *player) confirmPost(int) { p.confirmRestore(object{"post": PostName}) }

func (p *player) confirmClearances(int) {
	if p.before.isRevocationLost() {
		p.withdrawClearances()
	}
	p.confirmRestore(object{"clearances": true})
}

func (p *player) confirmRest(int) {
	isLost := func(topic int) bool {
		return !p.before.knows(atHome, topic) && slices.Contains(p.before.listPlaces(topic), atHome)
	}
	if isLost(liftingTopic) {
		p.liftForGood(firstWarrant)
	}
	if isLost(erasureTopic) {
		p.eraseWarrant(firstWarrant)
	}
	if isLost(refusalTopic) {
		p.refuseWarrant(cousinsWarrant)
	}
	if isLost(accountTopic) {
		p.disableAccount(0)
	}
	p.confirmRestore(object{})
}

func (p *player) signAndResume(int) {
	p.resumePartner(p.t)
	p.operations.isCalled["certifyCountry"] = true
}

// resumePartner has the offline key sign, and lets the other country have the list again.
func (d *desk) resumePartner(t *testing.T) {
	home := d.sites[atHome]
	d.region.Certify(home)
	d.awaitNoTask(t, "partner_silent")
	if partner, isHeld := d.listTasks(t)["partner_held"]; isHeld {
		home.Operator.OK("country", "resume", partner, "--reason", "the policy is as before", "--yes")
	}
	d.awaitNoTask(t, "unsigned")
}

// reopenRegion does what a story that has failed has left undone, so that the next finds the region linked and confirmed.
func (d *desk) reopenRegion(t *testing.T) {
	operator := d.sites[atHome].Operator
	d.awaitNoTask(t, "post_silent")
	if d.hasTask(t, "unsigned") || d.hasTask(t, "partner_silent") || d.hasTask(t, "partner_held") {
		d.resumePartner(t)
	}
	if d.hasTask(t, "post_unconfirmed") {
		operator.OK("cluster", "confirm", "--post", PostName, "--reason", "the story is over")
	}
	if d.hasTask(t, "confirm") {
		operator.OK("cluster", "confirm", "--reason", "the story is over")
	}
}

func (p *player) liftForGood(warrant int) {
	ending := object{"kind": "lifted", "reason": "by order of the court"}
	send[object](p, p.findKeeper(warrant), "POST", "entries/"+p.entries[warrant]+"/withdraw", ending)
}

func (p *player) eraseWarrant(warrant int) {
	send[object](p, p.keeper, "POST", "erasures", object{"records": []string{p.entries[warrant]}, "reason": "by order of the court"})
}

func (p *player) refuseWarrant(warrant int) {
	refusal := object{"id": p.entries[warrant], "decision": "refuse", "reference": "14/2027"}
	sendOnceReady[object](p, p.sites[p.truth.findCentre()].Operator, "partner-decisions", refusal)
}

func (p *player) disableAccount(int) { p.sites[atHome].Operator.OK("user", "disable", p.leaver) }

func (p *player) giveClearance(int) {
	clearance := object{"documents": []string{clearedDocument}, "until": p.began.AddDate(0, 1, 0), "reason": "he crosses every week"}
	sendOnceReady[object](p, p.readers[p.truth.findCentre()], "adjudications/"+p.records[namesake]+"/clearance", clearance)
}

func (p *player) revokeClearance(int) { p.withdrawClearances() }

// withdrawClearances revokes every clearance that the desk's country lists for the first warrant.
func (p *player) withdrawClearances() {
	supervisor := p.readers[p.truth.findCentre()]
	for _, clearance := range send[client.ClearanceList](p, supervisor, "GET", "clearances", nil).Items {
		if clearance.EntryId == p.entries[firstWarrant] {
			path := "adjudications/" + clearance.Id + "/clearance/withdraw"
			send[object](p, supervisor, "POST", path, object{"reason": "he is the wanted man"})
		}
	}
}

// secondLine is two supervisors of one node, who decide on one record.
type secondLine struct {
	p             *player
	first, second *Account
	record        string
}

func playAtDesk(act func(secondLine)) func(*player, int) {
	return func(p *player, person int) { act(secondLine{p, p.supervisor, p.colleague, p.records[person]}) }
}

func playAtCentre(act func(secondLine)) func(*player, int) {
	return func(p *player, person int) {
		act(secondLine{p, p.readers[p.truth.findCentre()], p.centreColleague, p.records[person]})
	}
}

func (l secondLine) confirm() {
	l.p.giveVerdict(l.second, l.record, "confirmed")
	l.p.giveVerdict(l.first, l.record, "confirmed")
}

func (l secondLine) recordMeasure(measure string) {
	sendOnceReady[object](l.p, l.first, "adjudications/"+l.record+"/follow-ups", object{"measure": measure})
}

func (l secondLine) arrest() { l.recordMeasure("arrested") }

func (l secondLine) release() { l.recordMeasure("released") }

func (l secondLine) confirmAndArrest() {
	l.confirm()
	l.arrest()
}

func (l secondLine) ruleOut() { l.p.giveVerdict(l.first, l.record, "not_same_person") }

// ruleOutPrisoner opens the hit again first, because a hit takes no other verdict.
func (l secondLine) ruleOutPrisoner() {
	l.p.giveVerdict(l.first, l.record, "possible")
	l.ruleOut()
}

// compareAgain brings the desk to the truth. It refers a traveller again whose record is lost, and repeats what the record lacks.
func (p *player) compareAgain(person int) {
	at := p.truth.stages[person]
	if at == absent {
		return
	}
	if _, err := try[object](p, p.supervisor, "GET", "adjudications/"+p.records[person], nil); isNotFound(err) {
		p.referTraveller(person)
	}
	line := secondLine{p, p.supervisor, p.colleague, p.records[person]}
	stop := p.readRecord(person).Stop
	isRight := p.truth.isRightOrder(person, string(stop.Instruction.Order))
	switch {
	case isRight || at == waiting:
	case at == ruledOut || at == ruledOutInCustody:
		line.ruleOut()
	case at == released:
		line.release()
	default:
		line.confirm()
	}
	if at == arrested && stop.Measure != "arrested" {
		line.arrest()
	}
}
