package regiontest

import (
	"archive/zip"
	"errors"
	"fmt"
	"html"
	"io"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/api/apitest"
	"vigie/api/client"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/stop/stopview"
)

// markStories bring each mark about. Each returns the record that bears it.
var markStories = map[string]func(p *markPlayer) (record string){
	"stolen_machine": func(p *markPlayer) string { return p.play("stop somebody; confirm; confirm; arrest; steal") },
	"lost_machine": func(p *markPlayer) string {
		record := p.play("stop somebody; confirm; confirm; arrest")
		p.began = time.Now()
		p.play("steal")
		return record
	},
	"account_disabled": func(p *markPlayer) string { return p.play("stop somebody; confirm; confirm; arrest; dismiss") },
	"account_demoted": func(p *markPlayer) string {
		p.play("stop somebody; switch the link; confirm; confirm")
		p.world.region.Home.Operator.OK("user", "edit", p.leaver.login, "--role", "officer")
		return p.play("switch the link")
	},
	"mistaken": func(p *markPlayer) string {
		record := p.play("stop somebody; confirm; confirm; arrest")
		send[object](p.player, p.keeper, "POST", "entries/"+p.listings[0]+"/withdraw", object{"kind": "mistaken", "reason": "another man"})
		return record
	},
	"no_call": func(p *markPlayer) string {
		record := p.play("stop somebody; confirm; confirm; switch the link")
		await(func() string {
			a := send[client.Adjudication](p.player, p.supervisor, "GET", "adjudications/"+record, nil)
			return pickWord(!a.Instruction.AsksCall, "the post is not asked to call")
		})
		return p.play("arrest; switch the link")
	},
	"freed": func(p *markPlayer) string {
		return p.play("stop somebody; confirm; confirm; arrest; hand over; hear of bail")
	},
	"other_alert": func(p *markPlayer) string {
		p.play("list for customs; stop somebody; confirm; confirm; arrest; confirm for customs")
		p.entry, p.owner = p.discreetEntry, p.customs
		return p.discreetRecords[p.known.stops[0].stoppedAt]
	},
	"namesake_cleared": func(p *markPlayer) string {
		namesake := p.play("stop somebody")
		p.giveVerdict(p.supervisor, namesake, "not_same_person")
		until := time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
		p.supervisor.OK("hit", "clear", namesake, "--document", "A0455123", "--reason", "stopped for his name alone", "--until", until)
		p.known.stops = nil
		return p.play("stop somebody; confirm; confirm; arrest")
	},
}

// unmarkedViews are the readings that name a record without showing its stop, with the reason.
var unmarkedViews = map[string]string{
	"/v1/audit": "It tells who has done what, and states nothing of the stop.",
	"/v1/adjudications/{adjudication}/attachment": "It is what the traveller has presented, and is shown beside the record.",
}

// TestEachMarkIsOnEachView brings each mark about, and then has each role make each reading of the contract, and print each paper. Whatever
// names the record must bear the mark. So neither a new mark nor a new view can be left out.
func TestEachMarkIsOnEachView(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	contract, err := openapi3.NewLoader().LoadFromFile("../../../../api/openapi.yaml")
	must(t, err)
	for _, kind := range stopview.ListMarkKinds() {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			if markStories[kind] == nil {
				t.Fatal("no story brings this mark about")
			}
			defer func() {
				if cause := recover(); cause != nil {
					t.Fatal(cause)
				}
			}()
			p := newMarkPlayer(t)
			p.record = markStories[kind](p)
			p.awaitMark(kind)
			p.checkReadings(contract)
			p.checkCommands()
		})
	}
}

// markPlayer follows one mark on one record.
type markPlayer struct {
	*knownPlayer
	world         *knownWorld
	owner         *Account
	entry, record string
	mark          client.StopWarning
}

func newMarkPlayer(t *testing.T) *markPlayer {
	w := openKnownWorld(t, "own list")
	p := &knownPlayer{knownWorld: w, stopRecords: map[int]string{}, discreetRecords: map[int]string{}, leaver: w.desks[edgeDesk].colleague}
	p.player = &player{desk: w.desks[edgeDesk], t: t, random: rand.New(rand.NewPCG(1, 1)), began: time.Now(), isListed: map[string]bool{}}
	p.identities[firstWarrant] = drawIdentity(w.random)
	p.addListing()
	return &markPlayer{knownPlayer: p, world: w, owner: p.keeper, entry: p.listings[0]}
}

// play takes steps at the post, and returns the record of the latest stop once the home has it.
func (p *markPlayer) play(story string) (record string) {
	for name := range strings.SplitSeq(story, "; ") {
		next := knownStep{findKnownKind(name), edgeDesk}
		p.known.takeStep(next)
		p.desk = p.desks[edgeDesk]
		next.kind.play(p.knownPlayer, edgeDesk)
		if !p.known.isCut && !p.known.isStolen {
			p.awaitSent()
		}
	}
	p.desk = p.desks[edgeDesk]
	return p.stopRecords[p.known.findLatest(edgeDesk).stoppedAt]
}

func (p *markPlayer) awaitMark(kind string) {
	await(func() string {
		warnings := send[client.Adjudication](p.player, p.desks[otherDesk].supervisor, "GET", "adjudications/"+p.record, nil).View.Warnings
		i := slices.IndexFunc(warnings, func(w client.StopWarning) bool { return w.Kind == kind })
		if i >= 0 {
			p.mark = warnings[i]
		}
		if slices.ContainsFunc(warnings, func(w client.StopWarning) bool { return w.Brief.En != "" && w.Kind != kind }) {
			return fmt.Sprint("the record has a mark that nothing has brought about: ", warnings)
		}
		return pickWord(i < 0, "the record lacks the mark")
	})
}

// bearsMark reports whether a text has the mark in French or English, whole or abridged.
func (p *markPlayer) bearsMark(text string) bool {
	text = strings.Join(strings.Fields(html.UnescapeString(text)), " ")
	forms := []string{p.mark.Text.En, p.mark.Text.Fr, p.mark.Brief.En}
	return slices.ContainsFunc(forms, func(form string) bool { return strings.Contains(strings.ToLower(text), strings.ToLower(form)) })
}

func (p *markPlayer) checkReadings(contract *openapi3.T) {
	r, post := p.world.region, p.desks[edgeDesk]
	readers := []*Account{p.owner, post.officer, post.supervisor}
	for _, role := range apitest.ListRoles() {
		if role != watchlist.RoleNode { // No person has it.
			readers = append(readers, r.AddAccount(r.Home, "reading."+string(role), string(role)))
		}
	}
	fill, shown := strings.NewReplacer("{adjudication}", p.record, "{entry}", p.entry), map[string]bool{}
	for path, item := range contract.Paths.Map() {
		target := fill.Replace(path)
		if item.Get == nil || strings.Contains(target, "{") || strings.HasSuffix(path, "/stream") || unmarkedViews[path] != "" {
			continue
		}
		if strings.HasSuffix(path, "/handover") {
			target += "?recipient=Parquet"
		}
		for _, who := range readers {
			await(func() string {
				text := p.read(who, target)
				shown[path] = shown[path] || strings.Contains(text, p.record)
				return pickWord(strings.Contains(text, p.record) && !p.bearsMark(text), who.login+" reads "+path+" without the mark: "+text)
			})
		}
	}
	for _, path := range []string{"/v1/adjudications", "/v1/adjudications/{adjudication}", "/v1/entries/{entry}/case"} {
		if !shown[path] {
			p.t.Errorf("nobody reads the record in %s", path)
		}
	}
}

// read returns the answer to a reading, or nothing if it is refused.
func (p *markPlayer) read(who *Account, target string) string {
	req, err := http.NewRequestWithContext(p.t.Context(), http.MethodGet, who.API.Server+target[1:], nil)
	must(p.t, err)
	for _, edit := range who.API.RequestEditors {
		must(p.t, edit(req.Context(), req))
	}
	resp, err := who.API.Client.Do(req)
	must(p.t, err)
	body, err := io.ReadAll(resp.Body)
	must(p.t, errors.Join(err, resp.Body.Close()))
	return pickWord(resp.StatusCode == http.StatusOK, string(body))
}

func (p *markPlayer) checkCommands() {
	second, file := p.desks[otherDesk].supervisor, filepath.Join(p.t.TempDir(), "dossier.zip")
	p.world.region.AddAccount(p.world.region.Home, "court.clerk", "administrator").
		OK("hit", "export", p.record, "--to", file, "--recipient", "Parquet", "--reason", "requisition 1/2027")
	archive, err := zip.OpenReader(file)
	must(p.t, err)
	defer archive.Close()
	page, err := archive.Open("dossier.html")
	must(p.t, err)
	courtFile, err := io.ReadAll(page)
	must(p.t, err)
	views := map[string]string{
		"the court file": string(courtFile),
		"hit show":       second.OK("hit", "show", p.record),
		"hit list":       second.OK("hit", "list", "--all", "--entry", p.entry),
		"entry case":     p.owner.OK("entry", "case", p.entry),
	}
	if stops := p.owner.OK("entry", "stops", p.entry, "--json"); strings.Contains(stops, p.record) {
		views["entry stops"] = p.owner.OK("entry", "stops", p.entry)
	}
	for name, text := range views {
		if !p.bearsMark(text) {
			p.t.Errorf("%s lacks the mark: %s", name, text)
		}
	}
}
