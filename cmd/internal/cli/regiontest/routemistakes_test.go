package regiontest

import (
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"vigie/api/client"
)

// This file has the steps that change the way on which a warrant reaches the desk.

// runCommand runs a command that calls an operation.
func (p *player) runCommand(site *Site, operation string, args ...string) {
	site.Operator.OK(args...)
	p.operations.isCalled[operation] = true
}

// awaitSharing waits until a desk abroad has the warrants in force, or has lost them.
func (p *player) awaitSharing(isShared bool) {
	for warrant, id := range p.entries {
		if p.truth.inForce[warrant] && p.isAbroad {
			p.isListed[id] = isShared
		}
	}
	p.awaitList()
}

func (p *player) removeAndPair(int) {
	r := p.region
	p.runCommand(r.Partner, "removePartner", "partner", "remove", "SEN", "--yes")
	p.awaitSharing(false)
	p.runCommand(r.Partner, "addPartner", r.addHome...)
	p.runCommand(r.Home, "addPartner", append(slices.Clip(r.addPartner), "--anew")...)
	p.awaitSharing(true)
}

// liftByCourier lifts a warrant while the partner's link is down, and carries a file across.
func (p *player) liftByCourier(warrant int) {
	r, id, file := p.region, p.entries[warrant], filepath.Join(p.t.TempDir(), "courier.feed")
	r.PartnerLink.Cut()
	defer r.PartnerLink.Mend()
	send[object](p, p.keeper, "POST", "entries/"+id+"/withdraw", object{"kind": "lifted", "reason": "by order of the court"})
	p.isListed[id] = false
	r.Home.Operator.OK("partner", "export", "MLI", file)
	p.runCommand(r.Partner, "importPartnerFile", "partner", "import", file)
	p.awaitList()
}

// cutAfter takes a warrant off the list and brings it back. The link fails as soon as the desk has it again, which is usually before
// the desk's records have followed.
func (p *player) cutAfter(takeOff, bringBack func()) {
	p.truth.isCut = false
	takeOff()
	p.awaitWatcher()
	bringBack()
	p.awaitList()
	p.truth.isCut = true
	p.link.Cut()
}

func (p *player) resumeAndCut(warrant int) {
	p.cutAfter(
		func() { p.takeOffList(warrant, "PATCH", "", object{"status": "suspended"}) },
		func() { p.patchWarrant(warrant, object{"status": "active"}) })
}

func (p *player) extendAndCut(warrant int) {
	now, terms := time.Now(), p.describeWarrant(warrant)
	assessment := fmt.Sprint("upheld by order ", p.random.Uint32()) // Each extension needs a new one.
	extension := object{"review_by": terms["review_by"], "expires_at": terms["expires_at"], "extension_assessment": assessment}
	p.cutAfter(
		func() { p.takeOffList(warrant, "PATCH", "", object{"review_by": now, "expires_at": now}) },
		func() { p.patchWarrant(warrant, extension) })
}

func (p *player) relistAndCut(warrant int) {
	p.cutAfter(func() { p.liftWarrant(warrant) }, func() { p.relistWarrant(warrant) })
}

// listByPhone lets a post that is cut off enter a warrant that it has already, and discard that entry again.
func (p *player) listByPhone(warrant int) {
	r := p.region
	r.PostLink.Cut()
	defer r.PostLink.Mend()
	written := sendOnceReady[client.ProvisionalEntry](p, r.Post.Operator, "provisional", p.describeWarrant(warrant))
	p.awaitWatcher()
	send[struct{}](p, r.Post.Operator, "POST", "provisional/"+written.Entry.Id+"/discard", object{"reason": "it is on the list"})
}
