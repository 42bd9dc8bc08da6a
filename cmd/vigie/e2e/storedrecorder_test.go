//go:build e2e

package e2e

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/watchlist/command"
)

var recordRelease = flag.String("record", "", "name of the folder in testdata/releases that is to be filled from VIGIE_BINARY")

// recorder has a release work as Senegal, with a cluster of two, an edge post, and Mali as a partner by courier.
type recorder struct {
	t *testing.T
	// level is the release's feature level.
	level                      uint16
	home, follower, post, mali *storedNode
	stored                     storedData
	// persons are those who were listed at home or in Mali.
	persons []*listedPerson
	// template is a listed face.
	template object
}

// TestRecordRelease writes the files that a release's folder lacks; `make record-release` runs it.
func TestRecordRelease(t *testing.T) {
	if *recordRelease == "" {
		t.Skip("runs with -record only")
	}
	release := filepath.Join(releasesDir, *recordRelease)
	must(t, os.MkdirAll(release, 0o755))
	isMissing := func(path string) bool {
		_, err := os.Stat(path)
		return errors.Is(err, fs.ErrNotExist)
	}
	if surface := filepath.Join(release, "surface.txt"); isMissing(surface) {
		must(t, os.WriteFile(surface, []byte(readSurface(t, startSurfaceNode(t)).String()), 0o644))
	}
	if archive := filepath.Join(release, "data.tar.gz"); isMissing(archive) {
		recordData(t, archive)
	}
}

// recordData leaves most of the work behind the snapshot, where it is replayed. The follower has none of that work.
func recordData(t *testing.T, archive string) {
	r := &recorder{t: t, stored: storedData{Dir: t.TempDir(), Tokens: map[string]string{}}}
	r.startHome()
	r.pairWithMali()
	r.startPost()
	r.playFirstDay()
	r.takeSnapshots()
	r.follower.kill()

	r.addPassingMachines()
	r.playListKeeping()
	r.playStops()
	r.playPartner()
	atPost := r.playLinkedPost()
	r.writeFiles()
	r.stored.Home = r.askHome()
	r.home.kill()

	r.playCutOffPost(atPost)
	r.stored.Post = r.askPost()
	r.post.kill()
	r.stored.Level, r.stored.Killed = r.level, time.Now()
	r.pack(archive)
}

func (r *recorder) path(name string) string { return filepath.Join(r.stored.Dir, name) }

// setUpNode runs init or join for a machine of storedHosts, and starts it.
func (r *recorder) setUpNode(name, country, admin string, args ...string) *storedNode {
	host := storedHosts[name]
	n := &storedNode{t: r.t, binary: vigieBinary(r.t), dir: r.path(name), api: host + storedAPIPort}
	printed := n.run(append(args, "--config", n.path("vigie.yaml"), "--name", name, "--data-dir", n.path("data"), "--api", n.api,
		"--cluster", host+storedClusterPort, "--country", country, "--authority", "Police", "--set", "faces.second.recipe=",
		"--set", "watch.stop_at=0")...)
	n.admin, n.tokens = admin, r.stored.Tokens
	if key, _ := printed["admin_key"].(string); key != "" {
		n.tokens[admin] = key
	} else {
		writeFile(r.t, n.path("ca.pem"), readFile(r.t, r.home.path("ca.pem")))
	}
	n.start()
	n.awaitReady()
	return n
}

const withoutFaces = "--set=faces.engine=off"

func (r *recorder) startHome() {
	models, _ := needFaces(r.t)
	r.home = r.setUpNode("node1", "SEN", "admin", "init", "--set", "faces.models_dir="+models,
		"--set", "listen.partners="+storedHosts["node1"]+storedPartnersPort)
	token := r.home.run("token", "create", "--role", "nonvoter")["token"].(string)
	r.follower = r.setUpNode("node2", "SEN", "admin", "join", "--token", token, withoutFaces)
	until(r.t, patience, "the release's features do not start", func() bool {
		level, _ := r.home.send("admin", "GET", "/v1/cluster", nil)["reader"].(float64)
		r.level = uint16(level)
		return r.level >= command.EpochsLevel
	})
	r.addAccount(r.home, "officer", "officer")
	r.addAccount(r.home, "supervisor", "supervisor")
	r.addAccount(r.home, "colleague", "supervisor")
	r.addAccount(r.home, "clerk", "administrator")
	r.addAccount(r.home, "auditor", "auditor")
	gate := r.home.send("admin", "POST", "/v1/keys", object{"label": "gate", "role": "officer", "templates": true})
	r.stored.Tokens["gate"] = gate["secret"].(string)
}

func (r *recorder) addAccount(at *storedNode, login, role string) {
	at.send(at.admin, "POST", "/v1/users", object{"login": login, "role": role, "password": storedPassword, "must_change": false})
	at.tokens[login] = at.send("", "POST", "/v1/sessions", object{"login": login, "password": storedPassword})["token"].(string)
}

func (r *recorder) pairWithMali() {
	r.mali = r.setUpNode("mali", "MLI", "mali.admin", "init", withoutFaces)
	r.addAccount(r.mali, "mali.officer", "officer")
	r.addAccount(r.mali, "mali.supervisor", "supervisor")
	fingerprints := map[*storedNode]string{}
	for _, n := range []*storedNode{r.home, r.mali} {
		key, request := filepath.Join(r.t.TempDir(), "country.key"), filepath.Join(r.t.TempDir(), "request.txt")
		n.run("country", "key", key)
		n.run("country", "setup", "--name", "Police nationale", "--country-key", key+".pub")
		n.run("country", "request", request)
		n.run("country", "sign", request, "--with", key)
		n.run("country", "install", request)
		fingerprints[n] = n.run("partner", "card", n.path("country.card"))["fingerprint"].(string)
	}
	add := func(at, other *storedNode, country string) {
		at.run("partner", "add", other.path("country.card"), "--fingerprint", fingerprints[other], "--courier")
		grant := fmt.Sprintf("{partner: %s, groups: [identity, documents, case, templates], reports: true}", country)
		policy := fmt.Sprintf("revision: %v\ncaveats: []\ngrants: [%s]\n", at.run("partner", "policy", "show")["revision"], grant)
		at.run("partner", "policy", "set", writeFile(r.t, filepath.Join(r.t.TempDir(), "policy.yaml"), []byte(policy)))
		at.awaitShown("/v1/partners/"+country, `"certified":true`)
	}
	add(r.home, r.mali, "MLI")
	add(r.mali, r.home, "SEN")
}

// exportFeed writes a courier's file. Early releases must be told how much of the feed the recipient has.
func (r *recorder) exportFeed(from, to *storedNode, file string) {
	sender, recipient := "SEN", "MLI"
	if from == r.mali {
		sender, recipient = recipient, sender
	}
	args := []string{"partner", "export", recipient, file}
	if r.level < command.ReversalsLevel {
		received, _ := to.run("partner", "show", sender)["receiving"].(object)
		size, _ := received["size"].(float64)
		args = append(args, "--from", fmt.Sprint(size))
	}
	from.run(args...)
}

// carryUntil has couriers go both ways until a node shows something.
func (r *recorder) carryUntil(at *storedNode, path string, words ...string) {
	r.t.Helper()
	until(r.t, patience, fmt.Sprintf("no courier brings %s %q", path, words), func() bool {
		file := filepath.Join(r.t.TempDir(), "courier.feed")
		r.exportFeed(r.home, r.mali, file)
		r.mali.run("partner", "import", file)
		must(r.t, os.Remove(file))
		r.exportFeed(r.mali, r.home, file)
		r.home.run("partner", "import", file)
		return at.shows(path, words...)
	})
}

func (r *recorder) startPost() {
	invited := r.home.run("cluster", "post", "add", "kidira", "--address", storedHosts["node1"]+storedPartnersPort)
	r.post = r.setUpNode("post", "SEN", "post.admin", "join", "--feed", invited["invitation"].(string), withoutFaces)
	r.addAccount(r.post, "post.officer", "officer")
	r.addAccount(r.post, "post.supervisor", "supervisor")
	if r.level >= command.LifecycleLevel {
		r.home.awaitShown("/v1/edge-posts", "post.supervisor")
		r.home.run("cluster", "post", "account", "kidira", "post.supervisor", "--decides")
		r.post.awaitShown("/v1/cluster", `"supervisors":1`)
	}
}

// addPassingMachines adds a second post and a member, which the archive does not hold. The member is removed again.
func (r *recorder) addPassingMachines() {
	invited := r.home.run("cluster", "post", "add", "rosso", "--address", storedHosts["node1"]+storedPartnersPort)
	rosso := r.setUpNode("rosso", "SEN", "rosso.admin", "join", "--feed", invited["invitation"].(string), withoutFaces)
	rosso.awaitShown("/v1/entries/" + r.persons[0].id)
	rosso.kill()
	token := r.home.run("token", "create", "--role", "nonvoter")["token"].(string)
	member := r.setUpNode("node3", "SEN", "admin", "join", "--token", token, withoutFaces)
	id := member.send("admin", "GET", "/v1/cluster", nil)["node"].(object)["id"]
	member.kill()
	r.home.send("admin", "DELETE", fmt.Sprint("/v1/cluster/members/", id), nil)
}

// takeSnapshots replaces the cluster key, after which each member takes a snapshot.
func (r *recorder) takeSnapshots() {
	r.home.run("cluster", "rotate", "cluster", "--reason", "yearly")
	for _, n := range []*storedNode{r.home, r.follower} {
		until(r.t, patience, "no snapshot in "+n.dir, func() bool {
			found, err := filepath.Glob(n.path("data/raft/snapshots/*[0-9]/meta.json"))
			return err == nil && len(found) > 0
		})
	}
}

// writeFiles writes the court file, a courier's file that stays on the road, and the backup.
func (r *recorder) writeFiles() {
	file := r.home.exportCourtFile(r.stored.Prisoner, r.path("court.zip"))
	r.stored.CourtFile = r.home.run("audit", "verify", file, "--ca", r.home.path("ca.pem"))

	ended := r.list(r.mali, "withdrawn by courier", "arrest")
	r.carryUntil(r.home, "/v1/entries/"+ended.id)
	r.post.awaitShown("/v1/entries/" + ended.id)
	r.end(ended, "lifted")
	r.stored.CourierEnds, r.stored.CourierLists = ended.id, r.list(r.mali, "listed by courier", "arrest").id
	r.mali.awaitShown("/v1/partners/SEN/entries/" + r.stored.CourierLists)
	r.exportFeed(r.mali, r.home, r.path("courier.feed"))

	recipient := r.home.run("backup", "key", "--out", r.path("backup.key"))["recipient"].(string)
	if r.level == command.EpochsLevel { // The first release backs up only a stopped node.
		r.home.kill()
		defer r.home.awaitReady()
		defer r.home.start()
	}
	r.home.run("backup", "--config", r.home.path("vigie.yaml"), "--to", r.path("backup.vigie"), "--recipient", recipient)
}

func (r *recorder) askHome() []storedAnswer {
	questions := listQuestions("admin", "", "/v1/users", "/v1/keys", "/v1/sharing-policy", "/v1/country", "/v1/partners/MLI",
		"/v1/documents", "/v1/erasures", "/v1/incidents", "/v1/search-rules", "/v1/entries?limit=200", "/v1/hit-reports")
	questions = append(questions, listQuestions("auditor", "", "/v1/audit?limit=40")...)
	if r.level >= command.LifecycleLevel {
		questions = append(questions, listQuestions("admin", "", "/v1/clearances", "/v1/imports")...)
	}
	for _, p := range r.persons {
		path := "/v1/entries/" + p.id
		if p.id == "" || !r.home.shows(path) {
			continue
		}
		questions = append(questions, listQuestions("admin", p.story, path)...)
		if p.owner == r.home {
			questions = append(questions, listQuestions("admin", p.story, path+"/changes")...)
		}
		if p.photo != "" {
			questions = append(questions, listQuestions("admin", p.story, path+"/faces/"+p.photo+"/photo")...)
		}
	}
	byFace := object{"templates": []object{r.template}, "purpose": "border_check", "reason": "lane 3"}
	questions = append(questions, storedAnswer{Login: "gate", Story: "known by his face", Path: "/v1/match", Probe: byFace})
	return r.askDesk(r.home, "officer", "supervisor", questions)
}

func (r *recorder) askPost() []storedAnswer {
	questions := listQuestions("post.admin", "", "/v1/users", "/v1/provisional", "/v1/documents", "/v1/entries?limit=200")
	return r.askDesk(r.post, "post.officer", "post.supervisor", questions)
}

func listQuestions(login, story string, paths ...string) (questions []storedAnswer) {
	for _, path := range paths {
		questions = append(questions, storedAnswer{Login: login, Story: story, Path: path})
	}
	return questions
}

// askDesk adds what a desk's users read of each record and find of each person, and gets all the answers.
func (r *recorder) askDesk(at *storedNode, officer, supervisor string, questions []storedAnswer) []storedAnswer {
	if r.level >= command.ReferralsLevel {
		questions = append(questions, listQuestions(officer, "", "/v1/me/referrals")...)
	}
	for _, p := range r.persons {
		for _, id := range p.records {
			for _, path := range []string{"/v1/adjudications/" + id, "/v1/adjudications/" + id + "/attachment"} {
				if at.try(supervisor, "GET", path, nil).status == http.StatusOK {
					questions = append(questions, listQuestions(supervisor, p.story, path)...)
				}
			}
		}
	}
	for _, p := range r.persons {
		questions = append(questions, storedAnswer{Login: officer, Story: p.story, Path: "/v1/match", Probe: p.probe()})
	}
	for i := range questions {
		questions[i].Answer = at.ask(questions[i])
	}
	return questions
}

// pack writes the archive. To keep it small, it leaves out the other machines, and what the follower fetches or builds again.
func (r *recorder) pack(archive string) {
	r.stored.StateHashes = map[string]string{}
	for _, name := range []string{"node1", "post"} {
		r.stored.StateHashes[name] = r.home.run("fsck", r.path(name+"/data"))["state_hash"].(string)
	}
	writeFile(r.t, r.path("stored.json"), mustJSON(r.t, r.stored))
	runTar(r.t, "--create", "--file", archive, "--directory", r.stored.Dir, "--exclude=reserve", "--exclude=.config",
		"--exclude=node2/data/blobs/*", "--exclude=node2/data/gallery",
		"stored.json", "node1", "node2", "post", "backup.vigie", "backup.key", "court.zip", "courier.feed")
}
