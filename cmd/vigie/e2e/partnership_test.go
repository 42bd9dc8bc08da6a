//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// prisonerAbroad is a man whom Mali holds on Senegal's alert.
type prisonerAbroad struct {
	sen, mali           *cli
	owner               *listOwner
	desk                *desk
	addSenegal, addMali []string
	address             string
	setLink             func(isUp bool)
	entry, hit          string
}

func arrestAbroad(t *testing.T, mali *clustertest.Cluster) *prisonerAbroad {
	sen := startNodes(t, describeCountry("SEN"))
	p := &prisonerAbroad{sen: newCLI(t, sen), mali: newCLI(t, mali), owner: &listOwner{t, sen, "MLI", []*clustertest.Cluster{mali}}}
	p.address, p.setLink = openSwitchedLink(t, sen)
	p.addSenegal, p.addMali = initCountry(p.sen, "--address", p.address), initCountry(p.mali, "--address", partnerAddr(t, mali, 0))
	p.sen.ok(append(p.addMali, "--share", guideShare)...)
	p.mali.ok(p.addSenegal...)
	p.desk = newDesk(t, mali, newAccount(t, mali, "first.line", "officer", 0), newAccount(t, mali, "second.line", "supervisor", 0))
	p.entry = p.owner.enrol(referredName)
	p.hit = p.desk.arrestByName(referredName)
	p.owner.awaitReport(p.hit, "arrested")
	return p
}

// removeWhileAway removes a partner that is away, and waits until it has come back and given up the list.
func (p *prisonerAbroad) removeWhileAway() {
	p.setLink(false)
	p.sen.has(p.sen.tell("partner", "remove", "MLI", "--yes"), "HELD (arrested)", referredName, "MLI will no longer find: 1", "CALL MLI")
	p.sen.until([]string{"CALL MLI"}, "entry", "holders", p.entry)
	p.setLink(true)
	p.owner.awaitGone(p.entry)
	p.desk.awaitOrderOnBothLines(p.hit, "call_owner", referredName)
	until(p.desk.t, patience, "the call stays", func() bool { return !strings.Contains(p.sen.ok("today"), "Call MLI") })
	p.mali.until([]string{"has removed it"}, "partner", "status")
}

func TestE2EPartnershipEndsAndBeginsAgain(t *testing.T) {
	t.Parallel()
	p := arrestAbroad(t, startNodes(t, describeMali()))
	p.mali.fails(exitUsage, referredName, "partner", "remove", "SEN")

	// A removal that is undone before the partner hears of it leaves nothing for the partner to do.
	p.setLink(false)
	p.sen.ok("partner", "remove", "MLI", "--yes")
	p.sen.ok(p.addMali...)
	p.setLink(true)
	p.owner.withdraw(p.owner.enrol("Baldassare Qulater"), "lifted")
	p.desk.awaitOrderOnBothLines(p.hit, "act", referredName)
	p.owner.awaitReport(p.hit, "arrested")

	p.removeWhileAway()
	p.sen.ok(p.addMali...)
	p.mali.ok(append(p.addSenegal, "--anew")...)
	p.desk.awaitOrderOnBothLines(p.hit, "act", referredName)
	p.owner.awaitReport(p.hit, "arrested")
}

func TestE2ELostCountryKey(t *testing.T) {
	t.Parallel()
	p := arrestAbroad(t, startNodes(t, describeMali()))
	sen, mali := newOperator(t, p.owner.c, 0), newOperator(t, p.desk.c, 0)
	sen.words = map[string]string{"SERVICE": "DPAF", "ADDRESS": p.address}
	p.sen.ok("country", "new-epoch", "--reason", "as after a restore")
	mali.words["FINGERPRINT"] = fingerprintRE.FindString(sen.follow("Lost country key", 1))
	card := writeFile(t, filepath.Join(mali.dir, "senegal.card"), readFile(t, filepath.Join(sen.dir, "senegal.card")))

	later := (&listOwner{t: t, c: p.owner.c, partner: "MLI"}).enrol("Baldassare Qulater")
	p.mali.until([]string{"bad_signature", "new country key"}, "partner", "status")
	file := filepath.Join(t.TempDir(), "mali.feed")
	p.sen.ok("partner", "export", "MLI", file)
	p.mali.fails(exitFailure, "new country key", "partner", "import", file)
	p.mali.fails(exitFailure, "another fingerprint", "partner", "add", card, "--fingerprint", p.addSenegal[4], "--replace")
	p.mali.fails(exitFailure, "Not found", "entry", "get", later)
	before := p.desk.readRecord(p.hit)
	p.mali.has(string(mustJSON(t, before.Instruction)), `"order":"act"`, "list is not up to date")

	mali.follow("Lost country key", 2)
	awaitEntry(t, p.desk.c, "the later entry", later, func(*client.Entry) bool { return true })
	p.mali.fails(exitFailure, "never trusted again", append(p.addSenegal, "--replace")...)
	if after := p.desk.readRecord(p.hit); !after.ChangedAt.Equal(before.ChangedAt) || after.Instruction.Order != client.OrderAct {
		t.Errorf("the new key has changed the prisoner's record: %+v", after)
	}
	p.owner.withdraw(p.entry, "executed")
	p.desk.awaitOrderOnBothLines(p.hit, "hand_over", referredName)
	p.mali.has(p.mali.tell("partner", "remove", "SEN", "--yes", "--forget"), "Nothing was taken back")
	p.mali.fails(exitFailure, "never trusted again", p.addSenegal...)
}
