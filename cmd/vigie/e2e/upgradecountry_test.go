//go:build e2e

package e2e

import (
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/watchlist/command"
)

// upgradeStep is the upgrade of one machine, or of several in one go.
type upgradeStep struct {
	machine string
	// others are upgraded just before machine, with no check in between.
	others []string
	// desks names where further cases begin just before, and end just after.
	desks []string
	// cutOff, if set, is a post that has no link meanwhile, and unsent verdicts.
	cutOff string
	// leader, if set, is the voter that leads afterwards.
	leader string
	// exporters are the voters of a mixed cluster that then make court files.
	exporters []int
}

// TestE2EUpgradeCountry follows the upgrade guide in a country that works on the last release. It tries both orders. The
// home's desk is at node1, so it is first old under a new leader, and then new under an old one. The post at Rosso stays old.
func TestE2EUpgradeCountry(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	t.Run("home first", func(t *testing.T) {
		t.Parallel()
		newWorkingCountry(t, eighthRelease).upgrade([]upgradeStep{
			{machine: "node2", desks: []string{"dakar"}, cutOff: "rosso", leader: "node2", exporters: []int{0, 1}},
			{machine: "node1", desks: []string{"dakar", "rosso"}, leader: "node3"},
			{machine: "node3", desks: []string{"dakar"}, cutOff: "rosso"},
			{machine: "kidira", desks: []string{"kidira"}, cutOff: "kidira"},
		})
	})
	t.Run("home last", func(t *testing.T) {
		t.Parallel()
		newWorkingCountry(t, eighthRelease).upgrade([]upgradeStep{
			{machine: "kidira", desks: []string{"kidira"}, cutOff: "kidira"},
			{machine: "bamako"},
			{machine: "node3"},
			{machine: "node2"},
			{machine: "node1", desks: []string{"kidira"}, cutOff: "kidira"},
		})
	})
}

// TestE2EUpgradeOlderCountry takes a working country from 1.4.0, which can't work beside this tree. So the partner, all members and the
// posts are upgraded in one go, while one post is cut off.
func TestE2EUpgradeOlderCountry(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	newWorkingCountry(t, seventhRelease).upgrade([]upgradeStep{
		{others: []string{"bamako", "node1", "node2", "node3", "rosso"}, machine: "kidira", cutOff: "kidira"},
	})
}

// workingCountry is Senegal, with three voters and two edge posts, and its partner Mali.
type workingCountry struct {
	t          *testing.T
	rng        *rand.Rand
	release    string
	home, mali *clustertest.Cluster
	// desks are dakar, kidira, rosso and bamako.
	desks    map[string]*lifeWorld
	machines []*busyMachine
	clerk    *cli
}

func newWorkingCountry(t *testing.T, release string) *workingCountry {
	w := &workingCountry{t: t, release: release, rng: rand.New(rand.NewPCG(chooseSeed(t), 0)), desks: map[string]*lifeWorld{}}
	w.home = w.startMachines(clustertest.Options{Country: "SEN", Partners: true}, "node1", "node2", "node3")
	w.mali = w.startMachines(clustertest.Options{Country: "MLI", Partners: true}, "bamako")
	pairCountries(t, w.home, w.mali)
	setPolicy(t, w.mali, "grants:\n  - partner: SEN\n    groups: [identity, documents, case]\ncaveats: []\n")
	w.openDesk("dakar", w.home, w.home, w.mali).signIn(object{"login": "centre", "role": "supervisor"})
	w.openDesk("bamako", w.mali, w.mali, w.home).signIn(object{"login": "centre", "role": "supervisor"})
	w.clerk = newAccount(t, w.home, "court.clerk", "administrator", 0)
	w.addPost("kidira", 2)
	w.addPost("rosso", 1)
	return w
}

func (w *workingCountry) startMachines(opt clustertest.Options, names ...string) *clustertest.Cluster {
	opt.Binary, opt.Nodes = findRelease(w.t, w.release), len(names)
	opt.Set = map[string]string{"watch.stop_at": "0"} // One officer meets all the wanted men.
	c := startNodes(w.t, opt)
	for i, name := range names {
		w.machines = append(w.machines, &busyMachine{name: name, cluster: c, node: i})
	}
	return c
}

func (w *workingCountry) openDesk(name string, at, home, partner *clustertest.Cluster) *lifeWorld {
	desk := &lifeWorld{t: w.t, rng: w.rng, home: home, partner: partner, desk: at, tokens: map[string]string{}, seen: map[string]int{}}
	desk.signIn(object{"login": "officer", "role": "officer", "post": name})
	desk.signIn(object{"login": "supervisor", "role": "supervisor", "post": name})
	w.desks[name] = desk
	return desk
}

// addPost adds an edge post that follows one voter. Of its own accounts the home appoints one, and disables another.
func (w *workingCountry) addPost(name string, voter int) {
	o := &outpost{t: w.t, home: w.home, homeV: newCLI(w.t, w.home), served: w.home.PartnerAddr(voter), link: clustertest.NewLink(w.t)}
	o.link.LeadTo(o.served)
	o.post = w.startMachines(clustertest.Options{Feed: o.homeV.invitePostAt(name, o.link.Addr())}, name)
	o.postV = newCLI(w.t, o.post)
	desk := w.openDesk(name, o.post, w.home, w.mali)
	desk.edge, desk.tokens["centre"] = o, w.desks["dakar"].tokens["centre"]
	desk.signIn(object{"login": "former." + name, "role": "officer"})
	o.homeV.until([]string{"former." + name}, "cluster", "post", "list", "--json")
	o.homeV.ok("cluster", "post", "account", name, "supervisor", "--decides")
	w.disableAccount(name, "former."+name)
}

// disableAccount has the home disable a post's own account, and waits until its session has ended.
func (w *workingCountry) disableAccount(post, login string) {
	desk := w.desks[post]
	desk.edge.homeV.ok("cluster", "post", "account", post, login, "--disabled")
	desk.edge.until("the end of a session", func() bool {
		return desk.send(login, "GET", "/v1/me/referrals", nil).status == http.StatusUnauthorized
	})
}

// upgrade takes the steps. One set of cases spans them all, and a step may have further ones.
func (w *workingCountry) upgrade(steps []upgradeStep) {
	checkSettings := w.varySettings()
	w.startSearches()
	checkGates := w.makeGates()
	lasting := slices.Concat(
		w.makeCases(linkedStories, "dakar", "kidira", "rosso"),
		w.makeCases([]upgradeStory{unreferredWarrant, mistakenMerge, refusedForeignAlert}, "dakar", "kidira"),
		w.makeCases([]upgradeStory{foreignPrisoner}, "bamako"),
	)
	w.playCases("before all", lasting, (*upgradeCase).begin)
	deliverFiles := w.sendCouriers()
	runCaseSystem := w.startCaseSystem()
	restoreOlder := w.backUp(lasting, w.writeReleasedBackup)
	for _, step := range steps {
		cases := w.makeCases(linkedStories, step.desks...)
		w.playCases("before "+step.machine, cases, (*upgradeCase).begin)
		if step.cutOff != "" {
			cases = append(cases, w.beginOutage(step.cutOff)...)
		}
		w.takeStep(step)
		w.playCases("after "+step.machine, cases, (*upgradeCase).finish)
		for _, voter := range step.exporters {
			w.checkCourtFiles(cases, voter)
		}
		w.checkReplicas()
		checkGates()
	}
	checkSettings(newCLI(w.t, w.home))
	restoreNewer := w.backUp(lasting, func() (file, key string) { return backUpNode(newCLI(w.t, w.home), w.home) })
	deliverFiles()
	runCaseSystem()
	exchanged := w.makeCases([]upgradeStory{foreignPrisoner}, "dakar", "kidira", "rosso", "bamako")
	w.playCases("listed afterwards", exchanged, (*upgradeCase).begin)
	w.playCases("after all", slices.Concat(lasting, exchanged), (*upgradeCase).finish)
	w.checkCourtFiles(lasting, 1)
	w.checkPostAccounts()
	w.checkReplicas()
	for _, m := range w.machines {
		m.awaitRound(w.t)
		newCLI(w.t, m.cluster).ok("audit", "verify", "--config", filepath.Join(m.cluster.Dir(m.node), "vigie.yaml"))
	}
	restoreOlder()
	checkSettings(restoreNewer())
}

// startSearches has every machine search a wanted man of each country, one whose entry was merged, and one who is wanted no more.
func (w *workingCountry) startSearches() {
	cases := w.makeCases([]upgradeStory{
		{name: "wanted", before: func(*upgradeCase) {}},
		{name: "wanted abroad", isForeign: true, before: func(*upgradeCase) {}},
		{name: "merged", before: (*upgradeCase).mergeWarrant},
		{name: "lifted", before: func(c *upgradeCase) { c.end(c.wanted, "lifted") }},
	}, "dakar")
	w.playCases("searched throughout", cases, (*upgradeCase).begin)
	var persons []*modelAlert
	for _, c := range cases {
		persons = append(persons, c.wanted)
	}
	for _, m := range w.machines {
		m.keepSearching(w.t, persons)
	}
}

// makeCases returns a case for each story at each desk. Each has its own copy of the desk, so that they can run side by side.
func (w *workingCountry) makeCases(stories []upgradeStory, desks ...string) (cases []*upgradeCase) {
	for _, name := range desks {
		for _, story := range stories {
			desk := *w.desks[name]
			desk.rng, desk.seen = rand.New(rand.NewPCG(w.rng.Uint64(), 0)), map[string]int{}
			story.name = name + ": " + story.name
			cases = append(cases, &upgradeCase{stopStory: desk.beginStopStory(story.name), story: story})
		}
	}
	return cases
}

// playCases plays a part of all cases at once, each as a subtest. The test ends if one fails.
func (w *workingCountry) playCases(when string, cases []*upgradeCase, play func(*upgradeCase)) {
	var playing sync.WaitGroup
	for _, c := range cases {
		playing.Go(func() {
			w.t.Run(when+" "+c.story.name, func(t *testing.T) {
				c.t = t
				play(c)
			})
		})
	}
	playing.Wait()
	if w.t.Failed() {
		w.t.FailNow()
	}
}

// beginOutage cuts a post off, and begins cases there.
func (w *workingCountry) beginOutage(post string) []*upgradeCase {
	cases := w.makeCases(outageStories, post)
	w.playCases("before the outage", cases, (*upgradeCase).listWanted)
	w.setLink(post, false)
	w.playCases("during the outage", cases, func(c *upgradeCase) {
		c.isCut = true
		c.story.before(c)
		if !c.read("supervisor", c.id).Unsent {
			c.fail("the record is not marked as unsent")
		}
		c.isCut = false // The link is back before the case goes on.
	})
	return cases
}

func (w *workingCountry) setLink(post string, isUp bool) {
	(&lifeStory{lifeWorld: w.desks[post], events: []string{"a change of the link to " + post}}).setLink(isUp)
}

// takeStep upgrades a machine, brings the link back, and makes the guide's checks.
func (w *workingCountry) takeStep(step upgradeStep) {
	for _, name := range append(step.others, step.machine) {
		w.t.Logf("upgrading %s", name)
		w.findMachine(name).upgrade(w.t, w.machines)
	}
	m := w.findMachine(step.machine)
	admin := newCLI(w.t, m.cluster)
	if step.cutOff != "" {
		w.setLink(step.cutOff, true)
	}
	admin.until([]string{"connected"}, "status", "--server", m.cluster.URL(m.node))
	var waitsFor []string
	for _, other := range w.machines {
		if other.cluster == m.cluster && !other.isUpgraded {
			waitsFor = append(waitsFor, other.name)
		}
	}
	if len(waitsFor) > 0 {
		admin.until([]string{"waits for " + strings.Join(waitsFor, ", ") + "."}, "cluster", "members")
	} else {
		until(w.t, patience, "the new features do not start", func() bool {
			return clusterStatus(w.t, m.cluster, 0).Reader == int(command.Level)
		})
	}
	if step.leader != "" {
		admin.ok("node", "transfer", step.leader)
	}
}

func (w *workingCountry) findMachine(name string) *busyMachine {
	return w.machines[slices.IndexFunc(w.machines, func(m *busyMachine) bool { return m.name == name })]
}

// checkReplicas fails unless the voters have one state.
func (w *workingCountry) checkReplicas() {
	_, err := w.home.Converge(w.t.Context(), 0)
	must(w.t, err)
}

// checkCourtFiles has a voter export the hits that go to court. Each file verifies, bears the digests of the page that was printed at
// the arrest, and lacks no log.
func (w *workingCountry) checkCourtFiles(cases []*upgradeCase, voter int) {
	cases = slices.DeleteFunc(slices.Clone(cases), func(c *upgradeCase) bool { return !c.story.goesToCourt })
	var exporting sync.Mutex // A busy node refuses an account that asks for more than a few files at once.
	w.playCases("the file from "+w.home.Name(voter), cases, func(c *upgradeCase) {
		exporting.Lock()
		defer exporting.Unlock()
		clerk := &cli{t: c.t, env: w.clerk.env}
		var said, page string
		c.await("the file stays incomplete", func() bool {
			file := filepath.Join(c.t.TempDir(), "dossier.zip")
			clerk.ok("hit", "export", c.id, "--to", file, "--recipient", "Parquet", "--reason", "requisition 1",
				"--server", w.home.URL(voter))
			said = clerk.ok("audit", "verify", file, "--ca", w.home.Admin.CAFile)
			page = string(readZip(c.t, file)["dossier.html"])
			c.t.Log(said)
			return !strings.Contains(said, "of the log of") && !strings.Contains(said, "the event of the search")
		})
		clerk.has(said, c.digests[0], c.digests[1])
		clerk.has(page, c.wanted.name, c.passport)
	})
}

// checkPostAccounts checks that a post's own accounts sign in until the home disables them.
func (w *workingCountry) checkPostAccounts() {
	for _, post := range []string{"kidira", "rosso"} {
		signsIn := func(login string) bool {
			return tryPassword(w.t, w.desks[post].desk, login, "a long secret sentence") != nil
		}
		if !signsIn("officer") || !signsIn("supervisor") || signsIn("former."+post) {
			w.t.Errorf("the upgrade has changed who signs in at %s", post)
		}
		w.disableAccount(post, "supervisor")
		if signsIn("supervisor") {
			w.t.Errorf("a disabled account signs in at %s", post)
		}
	}
}
