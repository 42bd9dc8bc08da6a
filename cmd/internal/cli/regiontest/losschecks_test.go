package regiontest

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"vigie/api/client"
)

// This file tells for each topic whether a node has the decision in force, and whether it shows a mark. judge says which is due.

// finding is what one node shows about one topic. shown describes it, in words that are the same whenever a story is played.
type finding struct {
	isInForce, isMarked bool
	shown               string
}

// listLossFaults checks every topic at every place, and returns one line for each fault.
func (p *player) listLossFaults() string {
	var faults []string
	for topic := range topicCount {
		for _, at := range p.truth.listPlaces(topic) {
			due := p.truth.judge(at, topic)
			if topic < clearanceTopic {
				due = p.truth.judgeStop(at, topic)
			}
			if due == mayLag {
				continue
			}
			switch found := p.inspect(at, topic); {
			case found.isInForce:
			case due == mustHold:
				faults = append(faults, fmt.Sprintf("%s, which knew better, %s", placeNames[at], found.shown))
			case !found.isMarked:
				faults = append(faults, fmt.Sprintf("%s, without the due mark, %s", placeNames[at], found.shown))
			}
		}
	}
	return strings.Join(faults, "\n")
}

func (p *player) inspect(at place, topic int) finding {
	switch topic {
	case clearanceTopic:
		return p.inspectClearance(at)
	case liftingTopic:
		return p.inspectEnding(at, firstWarrant, topic)
	case refusalTopic:
		return p.inspectEnding(at, cousinsWarrant, topic)
	case erasureTopic:
		return p.inspectErasure(at)
	case accountTopic:
		return p.inspectAccount(at)
	}
	return p.inspectStop(at, topic)
}

// dig returns the value at a path in an answer, or nil.
func dig(value any, path ...string) any {
	for _, key := range path {
		fields, _ := value.(object)
		value = fields[key]
	}
	return value
}

// findItem returns the item of a list in an answer that has a value in a field, or nil.
func findItem(list any, field, value string) any {
	items, _ := list.([]any)
	if i := slices.IndexFunc(items, func(item any) bool { return dig(item, field) == value }); i >= 0 {
		return items[i]
	}
	return nil
}

// readProblem returns the refusal that err is, or an empty one.
func readProblem(err error) client.Problem {
	var refusal *client.Error
	if errors.As(err, &refusal) {
		return refusal.Problem
	}
	return client.Problem{}
}

func isNotFound(err error) bool { return readProblem(err).Status == http.StatusNotFound }

func (p *player) inspectStop(at place, person int) finding {
	w, name := p.truth, personNames[person]
	if at != w.findDesk() {
		w.atDesk = w.inForce
	}
	record, err := try[object](p, p.readers[at], "GET", "adjudications/"+p.records[person], nil)
	if isNotFound(err) {
		isExplained := strings.Contains(readProblem(err).Detail, "restor") || strings.Contains(readProblem(err).Detail, "recover")
		isLost := w.known[at][person] < w.openedBy[person]
		isOnItsWay := at != w.findDesk() && w.isCut
		return finding{isMarked: isLost && (isExplained || isOnItsWay), shown: "the record of the " + name + " is gone"}
	}
	if err != nil {
		return finding{shown: err.Error()}
	}
	order, _ := dig(*record, "stop", "instruction", "order").(string)
	notice, _ := dig(*record, "instruction", "notice", "en").(string)
	hasGap := dig(*record, "history_gap") != nil && strings.Contains(notice, "The history has a gap")
	isArrestKept := w.stages[person] != arrested || dig(*record, "stop", "measure") == "arrested"
	if !isArrestKept && w.knows(at, person) {
		return finding{shown: "the arrest of the " + name + " is gone"}
	}
	// To compare a traveller again who waits for a decision anyway undoes nothing.
	isStillWaiting := hasGap && order == "compare_again" && w.findRightOrder(person) == "decide"
	// A prisoner is searched again before his release, and the home cannot reach the post that has his papers.
	awaitsSearch := at != w.findDesk() && w.isCut && order == "check_validity" && w.findRightOrder(person) == "release"
	// A record that reaches the home only after the loss has no gap, so a lost ending has marks of its own. The desk is told to call the
	// centre first. If a partner's copy shows that the warrant was removed, it is suspended, and the desk is told to call its owner.
	awaitsOwner := dig(*record, "entry_now", "ended") == "suspended" && order == "call_owner"
	isEndingMarked := w.lacksEnding(at, person) && (awaitsOwner || strings.Contains(notice, "The centre was restored"))
	return finding{
		isInForce: isArrestKept && (w.isRightOrder(person, order) || isStillWaiting || awaitsSearch),
		isMarked:  isEndingMarked || (hasGap && w.canMarkExcuse(at, person, order)),
		shown:     fmt.Sprintf("the order for the %s is %s, not %s", name, order, w.findRightOrder(person)),
	}
}

// search returns the lead of a traveller with a warrant's name and birth, and its candidate for that warrant or nil.
func (p *player) search(at place, warrant int, documents ...object) (lead object, candidate any) {
	papers := p.identities[warrant]
	probe := object{
		"names": []object{{"full": papers.name}}, "birth": object{"date": papers.birth}, "purpose": "border_check", "reason": "crossing",
	}
	if len(documents) > 0 {
		probe["documents"] = documents
	}
	lead = *sendOnceReady[object](p, p.searchers[at], "match", probe)
	return lead, findItem(lead["candidates"], "entry_id", p.entries[warrant])
}

func (p *player) inspectClearance(at place) finding {
	w := &p.truth
	if w.decided[clearanceTopic] == 0 || !w.inForce[firstWarrant] {
		return finding{isInForce: true}
	}
	lead, candidate := p.search(at, firstWarrant, object{"number": clearedDocument, "issuer": "SEN"})
	isUnconfirmed := dig(candidate, "cleared", "unconfirmed") == true
	found := finding{isMarked: candidate != nil && (isUnconfirmed || dig(candidate, "restored") != nil)}
	if w.decided[clearanceTopic] == clearanceRevoked {
		found.isInForce = candidate != nil && dig(candidate, "cleared") == nil
		found.shown = fmt.Sprintf("the holder of the revoked clearance gets the outcome %v, and the lead names a clearance: %t",
			lead["outcome"], lead["cleared"] != nil || dig(candidate, "cleared") != nil)
		return found
	}
	// A restored clearance lets nobody pass until it is confirmed. A post that is cut off has heard of neither.
	isCutOff := at == atPost && !w.isPostLinked()
	mayBeUnconfirmed := w.areClearancesUnconfirmed || w.isPostUnconfirmed || isCutOff
	mustBeUnconfirmed := w.areClearancesUnconfirmed && at == atHome && w.isClearanceRestored
	found.isInForce = (candidate == nil && !mustBeUnconfirmed) || (isUnconfirmed && mayBeUnconfirmed)
	found.shown = fmt.Sprintf("the holder of the clearance gets the outcome %v, and it is unconfirmed: %t", lead["outcome"], isUnconfirmed)
	return found
}

// inspectEnding checks that a warrant is found exactly until it is lifted or refused, and that its owner has the kind of the ending.
func (p *player) inspectEnding(at place, warrant, topic int) finding {
	_, candidate := p.search(at, warrant)
	name := warrantNames[warrant]
	if p.truth.decided[topic] == 0 {
		return finding{isInForce: candidate != nil, shown: "the " + name + " raises no lead"}
	}
	if candidate != nil {
		return finding{isMarked: dig(candidate, "restored") != nil, shown: "the " + name + " has ended, and raises a lead"}
	}
	isOwner := topic == liftingTopic && at == atHome && p.setting != partnerLoses
	if !isOwner || p.truth.decided[erasureTopic] > 0 {
		return finding{isInForce: true}
	}
	entry := *send[object](p, p.keeper, "GET", "entries/"+p.entries[warrant], nil)
	return finding{
		isInForce: entry["end_kind"] == "lifted",
		isMarked:  entry["status"] == "suspended",
		shown:     fmt.Sprintf("the lifted %s is %v, with the ending %v", name, entry["status"], entry["end_kind"]),
	}
}

// An erasure and a disabled account count in no lead. Their mark is the administrator's task.

func (p *player) inspectErasure(at place) finding {
	if p.truth.decided[erasureTopic] == 0 {
		return finding{isInForce: true}
	}
	entry, err := try[object](p, p.sites[at].Operator, "GET", "entries/"+p.entries[firstWarrant], nil)
	isGone := isNotFound(err) || readProblem(err).Status == http.StatusGone || (err == nil && (*entry)["names"] == nil)
	return finding{isInForce: isGone, isMarked: p.hasTask(p.t, "confirm"), shown: "the erased warrant can be read"}
}

func (p *player) inspectAccount(at place) finding {
	users := *send[object](p, p.sites[at].Operator, "GET", "users", nil)
	user := findItem(users["items"], "login", p.leaver)
	isEnabled := user != nil && dig(user, "disabled") == false
	if p.truth.decided[accountTopic] == 0 {
		return finding{isInForce: isEnabled, shown: "an account that nobody has disabled is not enabled"}
	}
	isNamed := strings.Contains(p.listTasks(p.t)["accounts"], p.leaver)
	return finding{isInForce: !isEnabled, isMarked: isNamed, shown: "the disabled account is enabled"}
}
