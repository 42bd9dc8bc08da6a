package regiontest

import (
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/matcher/eval"
	"vigie/models"
)

// This file has the mistakes of the list's keeper. Each reaches the desk before he corrects it.

func (p *player) liftAndRelist(warrant int) {
	p.liftWarrant(warrant)
	p.relistWarrant(warrant)
}

func (p *player) relistAndErase(warrant int) {
	ended := p.entries[warrant]
	p.liftAndRelist(warrant)
	send[object](p, p.keeper, "POST", "erasures", object{"records": []string{ended}, "reason": "it is listed again"})
}

func (p *player) patchWarrant(warrant int, patch object) {
	p.noteEntry(warrant, send[client.EntryWritten](p, p.keeper, "PATCH", "entries/"+p.entries[warrant], patch))
	p.awaitList()
}

func (p *player) suspendAndResume(warrant int) {
	p.takeOffList(warrant, "PATCH", "", object{"status": "suspended"})
	p.patchWarrant(warrant, object{"status": "active"})
}

// sendAndUndo changes a warrant by a batch, which may take it off the desk's list, and undoes the batch.
func (p *player) sendAndUndo(warrant int, operation string, body object, staysListed bool) {
	id, batch := p.entries[warrant], fmt.Sprint("imports/batch-", p.random.Uint64())
	before := p.readEntry(id).Revision
	if answer := send[object](p, p.keeper, "POST", batch+operation, body); p.readEntry(id).Revision == before {
		panic(fault(fmt.Sprint("the batch has changed nothing: ", answer)))
	}
	p.isListed[id] = staysListed
	p.awaitList()
	send[object](p, p.keeper, "POST", batch+"/undo", object{"reason": "it was the wrong file"})
	p.isListed[id] = true
}

// misimportAndUndo gives a warrant a stranger's name as an alias.
func (p *player) misimportAndUndo(warrant int) {
	entry, id := p.describeWarrant(warrant), p.entries[warrant]
	entry["names"] = append(entry["names"].([]object), object{"kind": "alias", "full": drawIdentity(p.random).name})
	line := object{"line": 2, "id": id, "revision": p.readEntry(id).Revision, "entry": entry}
	p.sendAndUndo(warrant, "/entries", object{"lines": []object{line}}, true)
}

func (p *player) dropAndUndo(warrant int) {
	gone := object{"reason": "not in this edition", "list_size": 100, "entries": []object{{"entry_id": p.entries[warrant]}}}
	p.sendAndUndo(warrant, "/withdrawals", gone, false)
}

func (p *player) unshareAndShare(warrant int) {
	change := object{"filter": object{}, "entries": []string{p.entries[warrant]}, "clear_releasable_to": true, "reason": "the wrong row"}
	p.sendAndUndo(warrant, "/changes", change, !p.isAbroad)
}

func (p *player) mistypePolicy(int) {
	for _, partner := range []string{"MWI", "MLI"} {
		policy := *send[object](p, p.keeper, "GET", "sharing-policy", nil)
		policy["grants"].([]any)[0].(object)["partner"] = partner
		next := object{"revision": policy["revision"], "grants": policy["grants"], "caveats": policy["caveats"]}
		send[object](p, p.keeper, "PUT", "sharing-policy", next)
		p.awaitSharing(partner == "MLI")
	}
}

func (p *player) mergeCousin() {
	p.takeOffList(cousinsWarrant, "POST", "/merge", object{"into": p.entries[firstWarrant], "reason": "taken for one man"})
}

func (p *player) mergeAndPart(warrant int) {
	p.mergeCousin()
	p.awaitWatcher()
	p.relistWarrant(warrant)
}

// referWhileMerged stops the cousin on the smuggler's entry. Once that is the smuggler's alone, the cousin is ruled out for it.
func (p *player) referWhileMerged(person int) {
	p.mergeCousin()
	p.referTraveller(person)
	p.relistWarrant(cousinsWarrant)
	p.awaitList()
	wrong := p.records[person]
	await(func() string {
		leads := p.readRecord(person).Stop.Leads
		i := slices.IndexFunc(leads, func(l client.StopLead) bool { return l.EntryId == p.entries[cousinsWarrant] })
		if i < 0 {
			return "the cousin has no lead on his own warrant"
		}
		p.records[person] = leads[i].Id
		return ""
	})
	p.giveVerdict(p.supervisor, wrong, "not_same_person")
}

func (p *player) linkAndUnlink(warrant int) {
	if p.mislinked == nil {
		p.mislinked = map[string]int{}
	}
	for w, id := range p.entries {
		p.mislinked[id] = w
	}
	p.patchWarrant(warrant, object{"same_person_as": p.entries[firstWarrant]})
	p.awaitWatcher()
	p.patchWarrant(warrant, object{"same_person_as": "none"})
}

func (p *player) unlinkAndLink(warrant int) {
	p.patchWarrant(warrant, object{"same_person_as": "none"})
	p.awaitWatcher()
	p.patchWarrant(warrant, object{"same_person_as": p.entries[firstWarrant]})
}

// confirmByWrongPhoto gives a warrant the namesake's face, by which he is confirmed. Once it is removed, he is compared again.
func (p *player) confirmByWrongPhoto(person int) {
	record := p.readLeading(person)
	faces := "entries/" + record.EntryId + "/faces"
	wrong := send[client.FaceWritten](p, p.keeper, "POST", faces, p.drawFace())
	p.awaitList()
	p.giveVerdict(p.supervisor, record.Id, "confirmed")
	p.giveVerdict(p.colleague, record.Id, "confirmed")
	p.awaitOrder(record.Id, "act", "call_owner") // The second is for a namesake who is held beside the smuggler.
	send[object](p, p.keeper, "POST", faces, p.drawFace())
	send[object](p, p.keeper, "DELETE", faces+"/"+wrong.Face.Id, nil)
	p.awaitList()
	p.awaitOrder(record.Id, "compare_again")
	p.giveVerdict(p.supervisor, record.Id, "not_same_person")
}

func (p *player) drawFace() object {
	calibration, err := models.DefaultCalibration()
	must(p.t, err)
	templates, err := eval.NewTemplates(calibration, p.random.Uint64())
	must(p.t, err)
	values := templates.Draw()
	return object{"template": object{"model": "dlib-resnet-v1/hog5-150-0.25/jt1-ref4-probe2", "values": values, "quality": 90}}
}

func (p *player) drawReport() object {
	return object{
		"type": "passport", "number": fmt.Sprint("B", 1e8+p.random.IntN(9e8)), "issuer": "SEN", "status": "stolen", "reported": "2026-03-01",
		"reference": "PV 12", "keep_until": p.began.AddDate(1, 0, 0), "releasable_to": []string{"MLI"},
	}
}

// referBearer refers a further traveller, who shows a reported passport, and returns his record.
func (p *player) referBearer(report object) string {
	documents := []object{{"number": report["number"], "issuer": "SEN"}}
	verdict := object{"verdict": "possible"}
	await(func() string {
		lead := send[client.Lead](p, p.officer, "POST", "match",
			object{"documents": documents, "purpose": "border_check", "reason": "crossing"})
		if len(lead.Documents) == 0 {
			return "the passport raises no lead"
		}
		verdict["receipt"], verdict["entry_id"] = lead.Receipt, lead.Documents[0].ReportId
		return ""
	})
	taken := send[client.VerdictTaken](p, p.officer, "POST", "adjudications", verdict)
	attachment := object{"token": taken.AttachToken, "traveller": object{"documents": documents}}
	send[struct{}](p, p.officer, "PUT", "adjudications/"+taken.Id+"/attachment", attachment)
	return taken.Id
}

func (p *player) misreportPassport(int) {
	report := p.drawReport()
	written := send[client.ReportWritten](p, p.keeper, "POST", "documents", report)
	record := p.referBearer(report)
	p.giveVerdict(p.supervisor, record, "confirmed")
	report["reference"] = "PV 13"
	send[object](p, p.keeper, "PUT", "documents/"+written.Id, report)
	p.giveVerdict(p.colleague, record, "confirmed")
	p.awaitOrder(record, "act")
	send[object](p, p.keeper, "PUT", "documents/"+written.Id, p.drawReport())
	p.awaitOrder(record, "compare_again")
	p.giveVerdict(p.supervisor, record, "not_same_person")
	p.awaitOrder(record, "none")
}

func (p *player) reportPassportAgain(int) {
	report, batch := p.drawReport(), fmt.Sprint("documents/imports/batch-", p.random.Uint64())
	send[object](p, p.keeper, "POST", batch, object{"lines": []object{{"line": 2, "report": report}}})
	record := p.referBearer(report)
	send[object](p, p.keeper, "POST", batch+"/undo", object{"reason": "taken for the wrong file"})
	p.awaitOrder(record, "release")
	again := send[client.ReportWritten](p, p.keeper, "POST", "documents", report)
	p.awaitOrder(record, "decide")
	send[object](p, p.keeper, "POST", "documents/"+again.Id+"/withdraw", object{"reason": "found by its holder"})
	p.awaitOrder(record, "release")
	send[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "released"})
}
