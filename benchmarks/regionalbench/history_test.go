package regionalbench

import (
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/node/audit/evidence"
)

var historyScale = flag.Float64("history", 1, "the share of the full history, which is 3 million audit events and 30,000 referrals")

const (
	repeats = 21
	// waiting is how many travellers wait for a decision. They fill the queue's first page.
	waiting = 50
	// The hits are made at one voter, which has the long audit log, and everything is asked of another.
	searchingVoter, askedVoter = 0, 1
)

// history is a country that grows old.
type history struct {
	*homeCountry
	token, account string
	began          time.Time
	// spare are the entries that the benchmark may end, and listed those on which the history is.
	spare, listed []benchmarks.ListedEntry
	// ended is a withdrawn entry, of which each old arrest gets a copy.
	ended string
	// isOfToday puts the referrals that are filled in into the last hours.
	isOfToday bool
	// events and records count what has been filled in.
	events, records int
	// exports are the signed files that are still to be verified.
	exports [][]byte
}

type hit struct{ record, entry string }

// BenchmarkHistory compares daily work and an old hit's evidence before and after the history has grown tenfold.
func BenchmarkHistory(b *testing.B) {
	h := &history{homeCountry: startCountry(b), began: time.Now()}
	h.importStaff(*postCount)
	h.signIn()
	entries, err := benchmarks.ListEntries(b.Context(), h.home, 0, "")
	must(b, err)
	h.spare, h.listed = entries[:2*repeats+1], entries[2*repeats+1:]
	h.ended = h.spare[0].ID
	h.endEntry(searchingVoter)
	// An export adds to its entry's events. So each measurement has an old hit of its own, and a third one warms the nodes up.
	warm, first, second := h.refer("Ysolde Wxocourt", "confirmed", 1), h.refer("Quirinella Pfytzor", "confirmed", 1),
		h.refer("Zerbinetta Klumjev", "confirmed", 1)
	h.refer("Oswaldine Brzyxt", "possible", waiting)

	h.grow(int(300_000**historyScale), int(3000**historyScale), warm)
	young := h.measureWork(first)
	youngSizes, events, records := h.measureSizes(), h.events, h.records
	h.grow(10*events, 10*records, warm)
	old := h.measureWork(second)
	for _, name := range slices.Sorted(maps.Keys(old)) {
		b.Logf("%s: %.1f ms, then %.1f ms", name, young[name], old[name])
		reportAtMost(b, old[name]/young[name], 2, name+"-ratio")
	}
	oldSizes := h.measureSizes()
	for _, name := range slices.Sorted(maps.Keys(oldSizes)) {
		if grown := float64(oldSizes[name] - youngSizes[name]); grown >= float64(h.events-events) {
			b.Logf("%s: %.1f MiB; grew by %.0f bytes an event", name, float64(oldSizes[name])/mebibyte, grown/float64(h.events-events))
		}
	}
	var all client.ClearanceList
	h.ask(askedVoter, "GET", "/v1/clearances", nil, &all)
	h.expect("clearances in all", len(all.Items), h.records/clearedEvery)
}

// ask sends a request as the administrator, since keys can neither decide nor export.
func (h *history) ask(voter int, method, path string, in, out any) {
	h.b.Helper()
	must(h.b, h.try(voter, method, path, in, out))
}

func (h *history) try(voter int, method, path string, in, out any) error {
	return benchmarks.Request{Method: method, URL: h.home.URL(voter) + path, APIKey: h.token}.Call(h.b.Context(), h.home.Client(), in, out)
}

func (h *history) expect(what string, got, want int) {
	h.b.Helper()
	if got != want {
		h.b.Fatalf("%s: %d, want %d", what, got, want)
	}
}

func (h *history) signIn() {
	admin := &h.home.Admin
	h.token = ""
	var session client.Session
	h.ask(searchingVoter, "POST", "/v1/sessions", client.SessionCreate{Login: admin.Login, Password: admin.Password}, &session)
	h.token, h.account = session.Token, session.User.Id
	if own := "a long sentence for the benchmark"; admin.Password != own {
		h.ask(searchingVoter, "PUT", "/v1/me/password", client.PasswordChange{Old: admin.Password, New: own}, nil)
		admin.Password = own
		h.signIn()
	}
}

// refer lists a person, and gives a verdict on so many travellers of that name.
func (h *history) refer(name string, verdict client.Verdict, travellers int) hit {
	var entry client.EntryWritten
	wanted := benchmarks.MakeEntry(name, nil, "")
	wanted["specimen"] = false // A specimen's hit is counted apart.
	h.call(h.home, "POST", "/v1/entries", wanted, &entry)
	probe := map[string]any{
		"names": []map[string]any{{"full": name}}, "purpose": "border_check", "reason": "benchmark", "min_index": entry.Index,
	}
	var taken client.VerdictTaken
	for range travellers {
		var lead client.Lead
		h.ask(searchingVoter, "POST", "/v1/match", probe, &lead)
		in := client.VerdictInput{EntryId: entry.Id, Receipt: lead.Receipt, Verdict: verdict, Grounds: []client.Ground{"interview"}}
		h.ask(searchingVoter, "POST", "/v1/adjudications", in, &taken)
	}
	return hit{taken.Id, entry.Id}
}

// grow fills the history up, and waits until the nodes have indexed, checkpointed and copied it.
func (h *history) grow(events, records int, warm hit) {
	ctx, began := h.b.Context(), time.Now()
	_, err := h.home.Converge(ctx, 0)
	must(h.b, err)
	for voter := range h.home.Len() {
		must(h.b, h.home.Stop(voter))
	}
	h.fillAudit(events)
	for voter := range h.home.Len() {
		h.fillRegistry(voter, records)
	}
	h.events, h.records = events, records
	filled := time.Now()
	var starts errgroup.Group // A start waits for a leader.
	for voter := range h.home.Len() {
		starts.Go(func() error { return h.home.Restart(ctx, voter) })
	}
	must(h.b, starts.Wait())
	_, err = h.home.Converge(ctx, 0)
	must(h.b, err)
	h.signIn()
	must(h.b, eval.Poll(ctx, time.Second, func() (bool, error) {
		err := h.warmUp(warm)
		if err != nil && time.Since(filled) < 10*time.Second+time.Duration(events)*500*time.Microsecond {
			return false, nil
		}
		return true, err
	}))
	h.awaitRest()
	h.signIn() // Copying the log may take longer than an idle session lasts.
	_, err = h.home.Converge(ctx, 0)
	must(h.b, err)
	h.b.Logf("%d events and %d referrals: filled in %.0f s, the nodes were at rest %.0f s later",
		events, records, filled.Sub(began).Seconds(), time.Since(filled).Seconds())
}

// warmUp fails while the nodes can't count the day or prove a hit.
func (h *history) warmUp(warm hit) error {
	var day client.Today
	if err := h.try(askedVoter, "GET", "/v1/today", nil, &day); err != nil {
		return err
	}
	if len(day.Missing) > 0 {
		return fmt.Errorf("the day lacks %+v", day.Missing)
	}
	if err := h.exportCourtFile(warm); err != nil {
		return err
	}
	return h.verifyExports()
}

// awaitRest waits until the voters together use less than a fifth of a core.
func (h *history) awaitRest() {
	const pause, ticksAtRest = 3 * time.Second, 60
	before := -ticksAtRest
	must(h.b, eval.Poll(h.b.Context(), pause, func() (bool, error) {
		ticks := 0
		for voter := range h.home.Len() {
			stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", h.home.PID(voter)))
			must(h.b, err)
			for _, field := range strings.Fields(string(stat))[13:15] { // These are the user and the system time.
				used, err := strconv.Atoi(field)
				must(h.b, err)
				ticks += used
			}
		}
		isAtRest := ticks-before < ticksAtRest
		before = ticks
		return isAtRest, nil
	}))
}

// measureWork returns the median time of each task, in milliseconds. The tasks take turns, so that a busy moment strikes them alike.
func (h *history) measureWork(old hit) map[string]float64 {
	// A follower learns of a commit with the leader's next message, and that wait would hide the work.
	leader, err := h.home.Leader(h.b.Context())
	must(h.b, err)
	tasks := map[string]func(){
		"queue": h.readQueue, "today": h.readToday, "ending": func() { h.endEntry(leader) },
		"journal": func() { must(h.b, h.exportJournal(old)) }, "court-file": func() { must(h.b, h.exportCourtFile(old)) },
	}
	times, medians := map[string][]float64{}, map[string]float64{}
	for range repeats {
		for _, name := range slices.Sorted(maps.Keys(tasks)) {
			began := time.Now()
			tasks[name]()
			times[name] = append(times[name], 1000*time.Since(began).Seconds())
		}
	}
	must(h.b, h.verifyExports())
	for name, list := range times {
		slices.Sort(list)
		medians[name] = list[repeats/2]
	}
	return medians
}

// readQueue makes the requests with which the console loads its queue.
func (h *history) readQueue() {
	for query, want := range map[string]int{
		"limit=50": waiting, "limit=500&status=possible": waiting, "limit=500&attention=true": 0, "limit=500&at_post=true": waiting,
	} {
		var list client.AdjudicationList
		h.ask(askedVoter, "GET", "/v1/adjudications?"+query, nil, &list)
		h.expect("records with "+query, len(list.Items), want)
	}
}

// readToday makes the requests with which the console opens Today.
func (h *history) readToday() {
	h.readQueue()
	h.ask(askedVoter, "GET", "/v1/cluster", nil, nil)
	h.ask(askedVoter, "GET", "/v1/posts-to-call", nil, nil)
	var day client.Today
	h.ask(askedVoter, "GET", "/v1/today", nil, &day)
	h.expect("nodes missing from the day", len(day.Missing), 0)
	h.expect("the day's searches", int(*day.All.Total.Searches), h.events+waiting+3)
	h.expect("the day's hits", int(*day.All.Total.Hits), 3)
	var stops client.StopList
	h.ask(askedVoter, "GET", "/v1/stops", nil, &stops)
	h.expect("stops", len(stops.Items), waiting)
	var cleared client.ClearanceList
	h.ask(askedVoter, "GET", "/v1/clearances?origin=SEN&limit=10", nil, &cleared)
	h.expect("the newest clearances", len(cleared.Items), 10)
}

// endEntry withdraws an entry, and asks before and after who is held on it, as the command does.
func (h *history) endEntry(voter int) {
	id := h.spare[0].ID
	h.spare = h.spare[1:]
	var before, after client.StopList
	h.ask(voter, "GET", "/v1/stops?entry_id="+id, nil, &before)
	h.ask(voter, "POST", "/v1/entries/"+id+"/withdraw", map[string]any{"kind": "executed", "reason": "benchmark"}, nil)
	h.ask(voter, "GET", "/v1/stops?entry_id="+id, nil, &after)
	h.expect("stops on a spare entry", len(before.Items)+len(after.Items), 0)
}

func (h *history) exportCourtFile(old hit) error {
	return h.export("/v1/adjudications/"+old.record+"/dossier",
		client.Disclosure{Recipient: "Tribunal de Dakar", Reason: "requisition 112"})
}

func (h *history) exportJournal(old hit) error {
	in := client.AuditExport{EntryId: old.entry, Since: h.began, Recipient: "Tribunal de Dakar", Reason: "requisition 112"}
	return h.export("/v1/audit/exports", in)
}

// export fetches a signed file, and keeps it for verifyExports.
func (h *history) export(path string, in any) error {
	var file []byte
	err := h.try(askedVoter, "POST", path, in, &file)
	if err != nil && strings.Contains(err.Error(), "proof_required") { // It slows one try in five minutes, which no median shows.
		h.ask(askedVoter, "POST", "/v1/me/presence", client.PresenceInput{Password: h.home.Admin.Password}, nil)
		err = h.try(askedVoter, "POST", path, in, &file)
	}
	if err != nil {
		return err
	}
	h.exports = append(h.exports, file)
	return nil
}

// verifyExports checks the files that were fetched since its last call.
func (h *history) verifyExports() error {
	files := h.exports
	h.exports = nil
	path := filepath.Join(h.b.TempDir(), "export.zip")
	for _, file := range files {
		must(h.b, os.WriteFile(path, file, 0o600))
		if err := h.verifyExport(path); err != nil {
			return err
		}
	}
	return nil
}

// verifyExport fails unless a file verifies, lacks no log, and has the hit's search and verdict.
func (h *history) verifyExport(path string) error {
	var verified struct {
		Dossier, Journal struct{ Logs []evidence.NodeEvidence }
		Missing          []string
	}
	if err := h.home.Run(h.b.Context(), &verified, "audit", "verify", path); err != nil {
		return err
	}
	operations := map[string]int{}
	for _, log := range slices.Concat(verified.Dossier.Logs, verified.Journal.Logs) {
		for i := range log.Events {
			event, err := log.Events[i].Open()
			must(h.b, err)
			operations[event.Operation]++
		}
	}
	if len(verified.Missing) > 0 || operations["match"] != 1 || operations["giveVerdict"] != 1 {
		return fmt.Errorf("%s lacks the logs of %v, and has the events %v", path, verified.Missing, operations)
	}
	return nil
}

// measureSizes logs the voters' memory. It returns the bytes of a backup, and those of each voter by folder and kind of file.
func (h *history) measureSizes() map[string]int64 {
	sizes := map[string]int64{}
	for voter := range h.home.Len() {
		status := fmt.Sprintf("/proc/%d/status", h.home.PID(voter))
		h.b.Logf("voter %d: %d MiB resident, of which %d are not files",
			voter, eval.ReadKilobytes(status, "VmRSS")/1024, eval.ReadKilobytes(status, "RssAnon")/1024)
		must(h.b, fs.WalkDir(os.DirFS(string(h.findPaths(voter))), ".", func(path string, file fs.DirEntry, err error) error {
			if err != nil || file.IsDir() || filepath.Dir(path) == "." {
				return err
			}
			if info, err := file.Info(); err == nil { // A running node may have removed the file.
				sizes[fmt.Sprintf("voter %d, %s/*%s", voter, filepath.Dir(path), filepath.Ext(path))] += info.Size()
			}
			return nil
		}))
	}
	var key struct{ Recipient string }
	dir, config := h.b.TempDir(), filepath.Join(h.home.Dir(searchingVoter), "vigie.yaml")
	must(h.b, h.home.Run(h.b.Context(), &key, "backup", "key", "--out", filepath.Join(dir, "key"), "--json"))
	backup := filepath.Join(dir, "backup")
	must(h.b, h.home.Run(h.b.Context(), nil, "backup", "--config", config, "--to", backup, "--recipient", key.Recipient))
	info, err := os.Stat(backup)
	must(h.b, err)
	sizes["a backup"] = info.Size()
	must(h.b, os.Remove(backup))
	return sizes
}
