package regiontest

import (
	"archive/zip"
	"fmt"
	"html"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// againstWords is what a reader must find of each kind of evidence against a lead.
var againstWords = map[watchlist.EvidenceKind]string{
	"face": "Visage différent de la fiche", "name": "Diffère : nom", "birth": "Diffère : date de naissance",
	"document": "Diffère : numéro du document", "sex": "Diffère : sexe", "nationality": "Diffère : nationalité",
	"parents": "sur sa seule parole : parents", "birth_place": "sur sa seule parole : lieu de naissance",
}

func newPlayer(t *testing.T, route string) *player {
	p := &player{desk: openDesk(t, route), t: t, began: time.Now(), random: rand.New(rand.NewPCG(1, 1)), isListed: map[string]bool{}}
	p.supervisor.Env["LANG"] = "fr_FR.UTF-8"
	return p
}

// listLookalike lists a man on two warrants, of which the first has only his name and birth. It returns that one, and the probe of a
// traveller who differs from him in one kind.
func (p *player) listLookalike(kind watchlist.EvidenceKind) (bare string, probe object) {
	who, other := drawIdentity(p.random), drawIdentity(p.random)
	p.identities[firstWarrant], p.identities[aliasWarrant] = who, identity{who.name, who.birth, other.caseNumber}
	p.listWarrant(firstWarrant)
	drawPassport := func() []object {
		return []object{{"type": "passport", "issuer": "SEN", "number": p.drawReport()["number"]}}
	}
	face, birth := p.drawFace(), object{"date": who.birth, "place": "Kolda"}
	probe = object{"sex": "M", "parents": object{"mother": "Coumba WEXOLAR"}, "documents": drawPassport()}
	full := p.describeWarrant(aliasWarrant)
	maps.Copy(full, probe)
	maps.Copy(full, object{
		"same_person_as": p.entries[firstWarrant], "births": []object{birth}, "nationalities": []string{"SEN"}, "faces": []object{face},
	})
	p.noteEntry(aliasWarrant, send[client.EntryWritten](p, p.keeper, "POST", "entries", full))
	maps.Copy(probe, object{
		"names": []object{{"full": who.name}}, "birth": birth, "nationality": "SEN", "templates": []any{face["template"]},
		"purpose": "border_check", "reason": "crossing",
	})
	maps.Copy(probe, map[watchlist.EvidenceKind]object{
		"face":        {"templates": []any{p.drawFace()["template"]}},
		"name":        {"names": []object{{"full": other.name}}},
		"birth":       {"birth": object{"date": "1931-02-17", "place": "Kolda"}},
		"document":    {"documents": drawPassport()},
		"sex":         {"sex": "F"},
		"nationality": {"nationality": "GHA"},
		"parents":     {"parents": object{"mother": "Philomena QUAZTREB"}},
		"birth_place": {"birth": object{"date": who.birth, "place": "Ziguinchor"}},
	}[kind])
	return p.entries[firstWarrant], probe
}

func (p *player) printHandover(record string) string {
	file := filepath.Join(p.t.TempDir(), "handover.html")
	p.supervisor.OK("hit", "handover", record, "--recipient", "Parquet", "--to", file)
	page, err := os.ReadFile(file)
	must(p.t, err)
	return html.UnescapeString(string(page))
}

// printFirstPage returns the first page of a hit's court file, once the administrator's node has the hit.
func (p *player) printFirstPage(administrator *Account, record string) string {
	await(func() string {
		if a, err := try[client.Adjudication](p, administrator, "GET", "adjudications/"+record, nil); err != nil || a.Status != "confirmed" {
			return "the hit has not arrived"
		}
		return ""
	})
	file := filepath.Join(p.t.TempDir(), "dossier.zip")
	administrator.OK("hit", "export", record, "--to", file, "--recipient", "Parquet", "--reason", "requisition 1/2027")
	archive, err := zip.OpenReader(file)
	must(p.t, err)
	defer archive.Close()
	page, err := fs.ReadFile(archive, "dossier.html")
	must(p.t, err)
	first, _, _ := strings.Cut(html.UnescapeString(string(page)), "1. La personne")
	return first
}

// confirmLookalike refers and confirms a traveller on an entry, and returns his record with what each surface has shown.
func (p *player) confirmLookalike(entry string, probe object) (record string, shown map[string]any) {
	var lead *client.Lead
	await(func() string {
		if lead = send[client.Lead](p, p.colleague, "POST", "match", probe); len(lead.Candidates) != 2 {
			return fmt.Sprintf("the traveller has %d leads, and the outcome is %s", len(lead.Candidates), lead.Outcome)
		}
		return ""
	})
	verdict := object{"receipt": lead.Receipt, "entry_id": entry, "verdict": "confirmed", "grounds": []string{"interview"}}
	taken := send[client.VerdictTaken](p, p.colleague, "POST", "adjudications", verdict)
	queue := send[client.AdjudicationList](p, p.supervisor, "GET", "adjudications?ticket="+taken.Stop.Ticket, nil)
	p.supervisor.OK("hit", "decide", taken.Id, "--verdict", "confirmed", "--ground", "fingerprints", "--note", "ten prints agree")
	p.awaitOrder(taken.Id, "act")
	return taken.Id, map[string]any{
		"first candidate": lead.Candidates[0].Person, "second candidate": lead.Candidates[1].Person, "verdict": taken.View.Evidence,
		"queue": queue.Items[0].View.Evidence, "command line": p.supervisor.OK("hit", "show", taken.Id),
		"handover": p.printHandover(taken.Id),
	}
}

func TestEvidenceAgainstALeadIsOnEverySurface(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for _, route := range []string{"voter", "post", "partner"} {
		t.Run(route, func(t *testing.T) {
			t.Parallel()
			p, kinds := newPlayer(t, route), watchlist.ComparedKinds()
			office := p.region.Home
			if p.isAbroad {
				office = p.region.Partner
			}
			administrator, auditor := p.region.AddAccount(office, "court.clerk", "administrator"), p.region.AddAccount(office, "eye", "auditor")
			entries, probes := make([]string, len(kinds)), make([]object, len(kinds))
			for i, kind := range kinds {
				entries[i], probes[i] = p.listLookalike(kind)
			}
			p.awaitList()
			p.region.PostLink.Cut()
			records, shown := make([]string, len(kinds)), make([]map[string]any, len(kinds))
			for i := range kinds {
				records[i], shown[i] = p.confirmLookalike(entries[i], probes[i])
			}
			p.region.PostLink.Mend()
			for i, kind := range kinds {
				shown[i]["court file"] = p.printFirstPage(administrator, records[i])
				shown[i]["auditor's record"] = send[client.Adjudication](p, auditor, "GET", "adjudications/"+records[i], nil).View.Evidence
				checkSurfaces(t, kind, shown[i])
			}
		})
	}
}

func checkSurfaces(t *testing.T, kind watchlist.EvidenceKind, shown map[string]any) {
	for surface, content := range shown {
		text := fmt.Sprint(content)
		for _, other := range watchlist.ComparedKinds() {
			if strings.Contains(text, againstWords[other]) != (other == kind) {
				t.Errorf("another %s, and the %s is wrong about the %s:\n%s", kind, surface, other, text)
			}
		}
		isPaper, owesReason := surface == "handover" || surface == "court file", kind == "face" || kind == "birth"
		if isPaper && owesReason != (strings.Contains(text, "ten prints agree") && strings.Contains(text, "aucune explication")) {
			t.Errorf("another %s, and the %s is wrong about the reasons:\n%s", kind, surface, text)
		}
	}
}

func TestAnOfficerLearnsNoEvidenceOnAnUnsettledNamesake(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "voter")
	p.identities[firstWarrant] = identity{name: "Moussa FALL", caseNumber: "case 1"}
	entry := p.describeWarrant(firstWarrant)
	delete(entry, "births")
	written := send[client.EntryWritten](p, p.keeper, "POST", "entries", entry)
	probe := object{"names": []object{{"full": "Moussa FALL"}}, "purpose": "border_check", "reason": "crossing", "min_index": written.Index}
	lead := send[client.Lead](p, p.officer, "POST", "match", probe)
	verdict := object{"receipt": lead.Receipt, "entry_id": written.Id, "verdict": "possible"}
	taken := send[client.VerdictTaken](p, p.officer, "POST", "adjudications", verdict)
	path := "adjudications/" + taken.Id + "/attachment"
	send[struct{}](p, p.officer, "PUT", path, object{"token": taken.AttachToken, "traveller": object{"names": []string{"Moussa FALL"}}})
	papers := send[client.Attachment](p, p.officer, "GET", path, nil)
	if len(lead.Candidates[0].Person.Lines)+len(taken.View.Evidence)+len(papers.Evidence) > 0 {
		t.Errorf("the officer reads %v, %v and %v", lead.Candidates[0].Person, taken.View.Evidence, papers.Evidence)
	}
	if got := fmt.Sprint(p.readPapers(taken.Id).Evidence); !strings.Contains(got, "Not compared: face") {
		t.Errorf("the supervisor reads %s", got)
	}
}

func TestBothPapersGiveThePresentLegalBasis(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "voter")
	entry, probe := p.listLookalike("")
	record, _ := p.confirmLookalike(entry, probe)
	send[object](p, p.supervisor, "POST", "adjudications/"+record+"/follow-ups", object{"measure": "arrested"})
	p.keeper.OK("entry", "edit", entry, "--set", "legal_basis=Mandat 12/2027", "--reason", "the written warrant has come")
	arrest := send[client.Adjudication](p, p.supervisor, "GET", "adjudications/"+record, nil).FollowUps[0].At.UTC()
	page := p.printFirstPage(p.keeper, record)
	for text, wants := range map[string][]string{
		p.printHandover(record):                {"Mandat 12/2027"},
		page:                                   {"Mandat 12/2027", "Lors de la comparaison", arrest.Format("15:04:05") + " UTC</b>, notée"},
		p.keeper.OK("entry", "history", entry): {"the written warrant has come", "list.keeper"},
	} {
		for _, want := range wants {
			if !strings.Contains(text, want) {
				t.Errorf("%q is missing from:\n%s", want, text)
			}
		}
	}
	if counts := send[client.Today](p, p.keeper, "GET", "today", nil).All.Total; *counts.Referrals != 1 || *counts.Hits != 1 {
		t.Errorf("one man with two warrants counts as %d referrals and %d hits", *counts.Referrals, *counts.Hits)
	}
}

// findWithheld lists somebody whose leads an officer is not shown, searches him, and returns the second line's record.
func (p *player) findWithheld(action string, age int) (record client.Adjudication, probe object) {
	who := drawIdentity(p.random)
	who.birth = p.began.AddDate(-age, -1, -3).Format(time.DateOnly)
	p.identities[firstWarrant] = who
	entry := p.describeWarrant(firstWarrant)
	entry["action"] = action
	written := send[client.EntryWritten](p, p.keeper, "POST", "entries", entry)
	probe = object{
		"names": []object{{"full": who.name}}, "birth": object{"date": who.birth}, "purpose": "border_check", "reason": "crossing",
		"min_index": written.Index,
	}
	send[client.Lead](p, p.officer, "POST", "match", probe)
	await(func() string {
		queue := send[client.AdjudicationList](p, p.supervisor, "GET", "adjudications?entry_id="+written.Id, nil)
		if len(queue.Items) == 0 {
			return "the second line has no lead"
		}
		record = queue.Items[0]
		return ""
	})
	return record, probe
}

func TestOnlyAChildIsFetchedAndGoesIntoCare(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "voter")
	discreet, _ := p.findWithheld("discreet_check", 40)
	child, probe := p.findWithheld("locate", 12)
	if a, b := discreet.Instruction.Advice.En, child.Instruction.Advice.En; !strings.Contains(a, "notice nothing") ||
		!strings.Contains(b, "Fetch the child") {
		t.Errorf("the orders are %q and %q", a, b)
	}
	handover := object{"measure": "handed_over", "recipient": "Action sociale"}
	for _, id := range []string{discreet.Id, child.Id} {
		p.giveVerdict(p.supervisor, id, "confirmed")
		if _, err := try[object](p, p.supervisor, "POST", "adjudications/"+id+"/follow-ups", handover); (err == nil) != (id == child.Id) {
			t.Fatalf("a child: %t, and the handover gives %v", id == child.Id, err)
		}
	}
	after := send[client.Adjudication](p, p.supervisor, "GET", "adjudications/"+child.Id, nil)
	again := send[client.Lead](p, p.supervisor, "POST", "match", probe).Candidates[0]
	if page := p.printHandover(child.Id); after.Attention != "" || !again.Arrest.At.IsZero() || strings.Contains(page, "interpell") {
		t.Errorf("the child counts as arrested: %q, %v\n%s", after.Attention, again.Arrest, page)
	}
}
