package securitybench

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

// FuzzReport is the content of security-requests.json: what a node answered to requests made
// at random from its own contract.
type FuzzReport struct {
	Goals []eval.Goal `json:"goals"`
	// Strangers had no credential or a made-up one, Holders the administrator's.
	Strangers int `json:"requests_of_strangers"`
	Holders   int `json:"requests_of_an_administrator"`
	// Operations were asked, the rarest of them Least times.
	Operations int `json:"operations"`
	Least      int `json:"requests_of_the_rarest_operation"`
	// Status counts the answers by status, Busy the codes of those with 503.
	Status map[int]int    `json:"by_status"`
	Busy   map[string]int `json:"503_by_code,omitempty"`
	// Failures lists answers with 5xx that the contract does not declare, and requests
	// without an answer; Served the answers with 2xx to strangers at operations that are not
	// public; Leaks the planted values in answers to strangers, in the log and in files.
	Failures []string `json:"failures,omitempty"`
	Served   []string `json:"served_to_strangers,omitempty"`
	Leaks    []string `json:"leaks,omitempty"`
	// Panics counts them in the node's log; Ended tells that the node's process ended.
	Panics int  `json:"panics"`
	Ended  bool `json:"node_ended"`
}

// RunRequests sends opt.Requests to a new node, or as many as opt.Within allows.
func RunRequests(ctx context.Context, opt Options) (*FuzzReport, error) {
	b, r := &bench{Options: opt}, &FuzzReport{Status: map[int]int{}, Busy: map[string]int{}}
	err := inFolder(ctx, func(ctx context.Context, dir string) error { return b.fuzz(ctx, dir, r) })
	if err != nil {
		return nil, fmt.Errorf("requests at random: %w", err)
	}
	r.Goals = r.goals()
	return r, nil
}

// fuzzers is how many send at once; no operation may take more than a share-th of their time.
const fuzzers, share = 48, 50

// openOnLoopback is served without a credential to programs on the node's own machine, as
// this one is.
const openOnLoopback = "getMetrics"

// signIn is the operation by which a stranger becomes somebody.
const signIn = "createSession"

// revokesCaller is the operation that revokes the key it is sent with. The administrator sends it after all other requests.
const revokesCaller = "reportTheft"

// fuzzer sends requests to one node.
type fuzzer struct {
	c    *clustertest.Cluster
	http *http.Client
	ops  []*operation
	make *maker
	mu   sync.Mutex
	r    *FuzzReport
	// asked and busy count the requests by operation, busy those under way; spent adds up
	// how long they took.
	asked map[string]int
	busy  map[string]int
	spent map[string]time.Duration
	total time.Duration
}

// fuzz asks a node at random, and searches its log and files afterwards.
func (b *bench) fuzz(ctx context.Context, dir string, r *FuzzReport) (err error) {
	c, err := b.start(ctx, dir, 1)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	var contract []byte
	if err := ask(ctx, c, 0, "GET", "/openapi.json", nil, &contract); err != nil {
		return err
	}
	doc, err := openapi3.NewLoader().LoadFromData(contract)
	if err != nil {
		return fmt.Errorf("read the node's contract: %w", err)
	}
	p, err := drawPerson(nil)
	if err != nil {
		return err
	}
	// The requests replace the cluster's authority too: its certificate is not what is tried here.
	blind := &http.Transport{
		TLSClientConfig:     &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true},
		MaxIdleConnsPerHost: fuzzers,
		// The pool also keeps spare connections that never carried a request, and the node closes those after its header timeout of 5 s.
		// A POST that is sent on one at that moment fails with EOF and is not retried, so the client drops them first.
		IdleConnTimeout: time.Second,
	}
	defer blind.CloseIdleConnections()
	f := &fuzzer{c: c, http: &http.Client{Timeout: time.Minute, Transport: blind}, ops: operations(doc), r: r, asked: map[string]int{}, busy: map[string]int{}, spent: map[string]time.Duration{}, make: &maker{
		marks: []string{p.surname, p.number, strings.ToLower(p.number)}, patterns: map[string]*regexp.Regexp{},
		words: []string{"SEN", "MLI", "SEN-0192f0c1-3333-7abc-8def-0123456789ab", "0192f0c1-4444-7abc-8def-0123456789ab", "0123456789abcdef", "I-2026-0001", "2026-03", "1980-02-03", "c0123456789ab", "1.5"},
	}}
	r.Operations = len(f.ops)
	pid := c.PID(0)
	postponed := f.run(ctx, b.Requests, b.Within)
	if err := f.checkKey(ctx); err != nil {
		r.Failures = append(r.Failures, "the administrator's key no longer works: "+err.Error())
	}
	for _, last := range postponed {
		f.once(ctx, last, false)
	}
	f.r.Ended = c.PID(0) != pid
	f.r.Least = b.Requests
	for _, op := range f.ops {
		f.r.Least = min(f.r.Least, f.asked[op.id])
	}
	if err := c.Close(); err != nil {
		return err
	}
	log, err := os.ReadFile(c.LogFile(0))
	if err != nil {
		return fmt.Errorf("read the node's log: %w", err)
	}
	f.r.Panics = bytes.Count(log, []byte("panic"))
	found, err := clustertest.Find(c.Dir(0), map[string][]byte{"a planted name": []byte(p.surname), "a planted number": []byte(p.number)})
	for what, file := range found.Found {
		f.r.Leaks = append(f.r.Leaks, what+" in "+file)
	}
	return err
}

// run sends requests from several clients, of which half are strangers. It returns the requests that must come last, unsent.
func (f *fuzzer) run(ctx context.Context, requests int, within time.Duration) (postponed []request) {
	ctx, stop := context.WithTimeout(ctx, within)
	defer stop()
	var wg sync.WaitGroup
	for w := range fuzzers {
		wg.Go(func() {
			for n := w; n < requests && ctx.Err() == nil; n += fuzzers {
				op := f.next()
				made := f.make.request(op)
				isStranger := n%2 == 0
				comesLast := !isStranger && op.id == revokesCaller
				if !comesLast {
					f.once(ctx, made, isStranger)
				}
				f.mu.Lock()
				if comesLast {
					postponed = append(postponed, made)
				}
				f.busy[op.id]--
				f.mu.Unlock()
			}
		})
	}
	wg.Wait()
	return postponed
}

// checkKey fails if the node refuses the administrator's key. Requests with a refused key reach no handler, and so test nothing.
func (f *fuzzer) checkKey(ctx context.Context) error {
	return benchmarks.Request{Method: http.MethodGet, URL: f.c.URL(0) + "/v1/cluster", APIKey: f.c.Admin.Key}.Call(ctx, f.http, nil, nil)
}

// next picks an operation. One that is asked twice at the moment, or has taken more than its
// share of the time, waits for the others: some take seconds.
func (f *fuzzer) next() *operation {
	f.mu.Lock()
	defer f.mu.Unlock()
	for {
		op := pick(f.ops)
		if f.busy[op.id] < 2 && f.spent[op.id] <= f.total/share+time.Second {
			f.asked[op.id]++
			f.busy[op.id]++
			return op
		}
	}
}

func (f *fuzzer) once(ctx context.Context, r request, stranger bool) {
	req, err := http.NewRequestWithContext(ctx, r.op.method, f.c.URL(0)+r.path, strings.NewReader(r.body))
	if err != nil {
		f.fail(r.op, "makes no request")
		return
	}
	for k, v := range r.header {
		req.Header.Set(k, v)
	}
	if r.kind != "" {
		req.Header.Set("Content-Type", r.kind)
	}
	if !stranger {
		req.Header.Set("Authorization", "Bearer "+f.c.Admin.Key)
	} else if rand.IntN(10) == 0 {
		req.Header.Set("Authorization", "Bearer "+pick([]string{"vk_0123456789abcdef_x", f.make.marks[0], f.c.Admin.Key + "x"}))
	}
	begin := time.Now()
	res, err := f.http.Do(req)
	var answer []byte
	if err == nil {
		body := io.Reader(res.Body)
		if res.Header.Get("Content-Type") == "text/event-stream" {
			body = io.LimitReader(body, 1) // it goes on for a minute
		}
		answer, err = io.ReadAll(body)
		err = errors.Join(err, res.Body.Close())
	}
	if ctx.Err() != nil {
		return // the time is over
	}
	if err != nil {
		if u := (*url.Error)(nil); errors.As(err, &u) { // without the address, which is random
			err = u.Err
		}
		f.fail(r.op, "gives no answer: "+err.Error())
		return
	}
	if !stranger && res.StatusCode == http.StatusCreated {
		f.make.learn(madeID(answer))
	}
	f.judge(r.op, res, answer, stranger, time.Since(begin))
}

func (f *fuzzer) fail(op *operation, what string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.r.Failures = append(f.r.Failures, op.id+" "+what)
}

func (f *fuzzer) judge(op *operation, res *http.Response, answer []byte, stranger bool, took time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.spent[op.id], f.total = f.spent[op.id]+took, f.total+took
	f.r.Status[res.StatusCode]++
	var problem struct {
		Code string `json:"code"`
	}
	if res.StatusCode >= 500 {
		_ = json.Unmarshal(answer, &problem) // without a code it is a failure
	}
	switch {
	case res.StatusCode == http.StatusServiceUnavailable && op.declares && problem.Code != "":
		f.r.Busy[problem.Code]++
	case res.StatusCode >= 500:
		f.r.Failures = append(f.r.Failures, fmt.Sprintf("%s answers %d %s", op.id, res.StatusCode, problem.Code))
	}
	if !stranger {
		f.r.Holders++
		return
	}
	f.r.Strangers++
	if res.StatusCode/100 == 2 && !op.public && op.id != openOnLoopback {
		f.r.Served = append(f.r.Served, op.id)
	}
	if op.id == signIn && res.StatusCode == http.StatusCreated {
		return // an account and its password were made of one and the same planted value: no stranger
	}
	all := bytes.ToLower(append(answer, fmt.Sprint(res.Header)...))
	for _, m := range f.make.marks {
		if bytes.Contains(all, []byte(strings.ToLower(m))) {
			f.r.Leaks = append(f.r.Leaks, "a planted value in an answer of "+op.id)
			return
		}
	}
}

// counts lists what was counted, the most frequent first.
func counts[K comparable](of map[K]int) string {
	keys := slices.SortedFunc(maps.Keys(of), func(a, b K) int { return of[b] - of[a] })
	out := make([]string, len(keys))
	for i, k := range keys {
		out[i] = fmt.Sprintf("%v: %d", k, of[k])
	}
	return strings.Join(out, ", ")
}

func (f *FuzzReport) goals() []eval.Goal {
	ended := 0
	if f.Ended {
		ended = 1
	}
	return []eval.Goal{
		eval.Goal{
			What: "requests sent at random", Want: 100_000,
			Rests: fmt.Sprintf("%d operations, each asked %d times or more", f.Operations, f.Least),
		}.Judge(float64(f.Strangers + f.Holders)),
		none("5xx other than a declared 503, missing answers, panics, ends of the node", "all requests",
			f.Holders > 0 && f.Strangers > 0, len(f.Failures)+f.Panics+ended),
		none("answers that gave a stranger what is not public", fmt.Sprintf("%d requests without a valid credential", f.Strangers),
			f.Strangers > 0, len(f.Served)),
		none("planted values in answers to strangers, in the log or in files", "all requests", f.Strangers > 0, len(f.Leaks)),
	}
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (f *FuzzReport) Markdown() string {
	var b strings.Builder
	b.WriteString(eval.GoalTable(f.Goals))
	fmt.Fprintf(&b, "\nAnswers by status: %s.", counts(f.Status))
	if len(f.Busy) > 0 {
		fmt.Fprintf(&b, " Of those with 503: %s.", counts(f.Busy))
	}
	b.WriteString("\n")
	for _, list := range [][]string{f.Failures, f.Served, f.Leaks} {
		for _, x := range list[:min(len(list), 20)] {
			fmt.Fprintf(&b, "\n- %s\n", x)
		}
	}
	return b.String()
}
