//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"

	"vigie/api/client"
)

// This file has what a working country sets up beside its cases. Each part returns the check that it has outlasted the upgrade.

// varySettings gives two voters other settings than the first has. The returned check waits for the values that must win.
func (w *workingCountry) varySettings() (check func(*cli)) {
	restartStating(w.t, w.home, 1, "retention.ended=2160h", "match.target_fpir=0.0001")
	restartStating(w.t, w.home, 2, "retention.ended=48h", "sign_in.idle=25m")
	return func(admin *cli) {
		for key, want := range map[string]string{
			"retention.ended": "90d", "match.target_fpir": "0.01", "sign_in.idle": "25m", "watch.stop_at": "0",
		} {
			admin.awaitSetting(key, want)
		}
	}
}

// makeGates makes two keys for gates of Kidira, one at home and one at the post. The returned check has each find a wanted man where it
// was made. The home's key must also do so at the post, once that and all voters are upgraded.
func (w *workingCountry) makeGates() (check func()) {
	post := w.desks["kidira"].desk
	cases := w.makeCases([]upgradeStory{{name: "wanted at a gate", before: func(*upgradeCase) {}}}, "kidira")
	w.playCases("for the gates", cases, (*upgradeCase).begin)
	wanted := cases[0].wanted
	search := mustJSON(w.t, object{
		"names": []object{{"full": wanted.name}}, "birth": object{"date": wanted.birth}, "purpose": "border_check", "reason": "gate 1",
	})
	findsHim := func(m *busyMachine, key client.KeyCreated) bool {
		r := call(w.t, m.cluster, m.node, "POST", "/v1/match", search, "Authorization", "Bearer "+key.Secret)
		return r.status == http.StatusOK && strings.Contains(string(r.body), wanted.id)
	}
	var homeKey, postKey client.KeyCreated
	must(w.t, w.home.Run(w.t.Context(), &homeKey, "key", "create", "gate 1", "--role", "officer", "--post", "kidira"))
	must(w.t, post.Run(w.t.Context(), &postKey, "key", "create", "gate 2", "--role", "officer"))
	return func() {
		kidira := w.findMachine("kidira")
		isAllUpgraded := kidira.isUpgraded
		for voter := range w.home.Len() {
			m := w.findMachine(w.home.Name(voter))
			isAllUpgraded = isAllUpgraded && m.isUpgraded
			if !findsHim(m, homeKey) {
				w.t.Errorf("the home's gate misses the wanted man at %s", m.name)
			}
		}
		if !findsHim(kidira, postKey) {
			w.t.Error("the post's own gate misses the wanted man")
		}
		if isAllUpgraded {
			until(w.t, patience, "the home's gate does not work at its post", func() bool { return findsHim(kidira, homeKey) })
		}
	}
}

// sendCouriers pairs the home with the Gambia, which has no link and stays old, and puts a file on the road in each direction. The
// returned function delivers both, and then the home's next file.
func (w *workingCountry) sendCouriers() (deliver func()) {
	t := w.t
	abroad := startLastRelease(t, describeCountry("GMB"))
	sen := &courierOffice{cli: newCLI(t, w.home), list: &listOwner{t: t, c: w.home, partner: "GMB"}}
	gambia := &courierOffice{cli: newCLI(t, abroad), list: &listOwner{t: t, c: abroad, partner: "SEN"}}
	sen.ok(append(initCountry(gambia.cli, "--courier"), "--courier", "--share", guideShare)...)
	card := filepath.Join(t.TempDir(), "senegal.card")
	fingerprint := fingerprintRE.FindString(sen.ok("partner", "card", card))
	gambia.ok("partner", "add", card, "--fingerprint", fingerprint, "--courier", "--share", guideShare)
	toGambia, toSenegal := sen.work(), gambia.work()
	return func() {
		gambia.read(toGambia)
		gambia.checkListOf(sen)
		sen.read(toSenegal)
		sen.ok("entry", "show", gambia.active[0])
		carryFile(gambia.cli, "SEN", sen.cli)
		gambia.read(sen.work())
		gambia.checkListOf(sen)
	}
}

// startCaseSystem has a case system send two warrants. The returned function is its next run, which changes one of them.
func (w *workingCountry) startCaseSystem() (runAgain func()) {
	s := newCaseSystem(w.t, w.home)
	same, changed := s.file("Osmodia Wxosame", nil), s.file("Pantaleone Wxochanged", nil)
	s.send("created", same, changed)
	s.poll()
	return func() {
		s.send("unchanged", same, changed)
		s.warrants[changed]["offence"] = "trafficking"
		id := s.send("replaced", changed).Id
		if s.poll(); s.copies[id].Offence != "trafficking" {
			w.t.Errorf("the cursor from before the upgrade misses a change: %+v", s.copies[id])
		}
	}
}

// writeReleasedBackup makes the backup that the guide asks for, with the release's command line.
func (w *workingCountry) writeReleasedBackup() (file, key string) {
	dir, config := w.t.TempDir(), filepath.Join(w.home.Dir(0), "vigie.yaml")
	file, key = filepath.Join(dir, "home.vigie"), filepath.Join(dir, "backup.key")
	var made struct{ Recipient string }
	must(w.t, w.home.Run(w.t.Context(), &made, "backup", "key", "--out", key))
	must(w.t, w.home.Run(w.t.Context(), nil, "backup", "--config", config, "--to", file, "--recipient", made.Recipient))
	return file, key
}

// backUp has a backup written. The returned function restores it with this version, and finds the home's cases as they stood.
func (w *workingCountry) backUp(cases []*upgradeCase, write func() (file, key string)) (restore func() *cli) {
	stood := map[string]client.Adjudication{}
	for _, c := range cases {
		if strings.HasPrefix(c.story.name, "dakar") && c.id != "" {
			var a client.Adjudication
			call(w.t, w.home, 0, "GET", "/v1/adjudications/"+c.id, nil).decode(w.t, &a)
			stood[c.id] = a
		}
	}
	file, key := write()
	return func() *cli {
		restored := serveRestored(w.t, newCLI(w.t, w.home), file, key, freeAddr(w.t))
		for id, want := range stood {
			var got client.Adjudication
			must(w.t, json.Unmarshal(restored.get("/v1/adjudications/"+id), &got))
			// Nothing vouches for a prisoner at the centre's own desk, so a restore has him compared again, unless he is to be released.
			if want.Status == "confirmed" && want.Attention != "release" {
				want.Status = "possible"
			}
			if got.Status != want.Status || len(got.Steps) != len(want.Steps) || len(got.FollowUps) != len(want.FollowUps) {
				w.t.Errorf("the restored record is %+v, and was %+v", got, want)
			}
		}
		restored.has(restored.ok("hit", "clearances"), "SEN-")
		restored.has(restored.ok("partner", "decisions"), "14/2027")
		return restored
	}
}
