package chaos

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"vigie/api/client"
	"vigie/benchmarks"
)

// Kind is a check, named as in the table of results.
type Kind string

const (
	unfinished    Kind = "cases that could not be finished"
	verdictLost   Kind = "verdicts lost"
	measureLost   Kind = "measures lost"
	recordedTwice Kind = "verdicts or measures recorded twice"
	endingLost    Kind = "ended alerts still found"
	disablingLost Kind = "disabled accounts still open"
	ordersDiffer  Kind = "stops with differing orders"
	orderWrong    Kind = "stops with a wrong order"
	courtFileBad  Kind = "court files unsound or incomplete"
)

var kinds = []Kind{unfinished, verdictLost, measureLost, recordedTwice, endingLost, disablingLost, ordersDiffer, orderWrong, courtFileBad}

// CaseFinding is a check that has failed. Detail names the case and the machine.
type CaseFinding struct {
	Kind   Kind
	Detail string
}

// checker collects the findings on one case. A machine that does not answer fails the check for which it was asked.
type checker struct {
	*trial
	findings []CaseFinding
}

func (t *trial) check(ctx context.Context) []CaseFinding {
	k := &checker{trial: t}
	if t.err != nil {
		k.fail(unfinished, "%v", t.err)
	}
	for _, s := range t.stops {
		k.checkStop(ctx, s)
	}
	for _, at := range slices.Concat(t.country.voters.sites, t.country.post.sites) {
		for _, e := range t.endings {
			k.checkEnding(ctx, at, e)
		}
		for _, a := range t.disabled {
			k.checkDisabling(ctx, at, a)
		}
	}
	return k.findings
}

func (k *checker) fail(kind Kind, format string, args ...any) {
	detail := fmt.Sprintf("case %d, %s %s: %s", k.number, k.story, k.here.name, fmt.Sprintf(format, args...))
	k.findings = append(k.findings, CaseFinding{kind, detail})
}

// checkStop reads each record of a stop at every voter, and at the post if the traveller is there. A post holds no other stops.
func (k *checker) checkStop(ctx context.Context, s *stop) {
	sites := k.country.voters.sites
	if s.desk.side == k.country.post {
		sites = slices.Concat(sites, s.desk.sites)
	}
	sitesByOrder := map[client.Order][]string{}
	s.finalOrder, s.hits = "unknown", nil
	for i, id := range s.records {
		for _, at := range sites {
			r, err := at.readRecord(ctx, id)
			if err != nil {
				k.fail(verdictLost, "%s: %v", at.name, err)
				continue
			}
			order := r.Stop.Instruction.Order
			if i == 0 {
				checkOnce(k, verdictLost, at.name+", "+id, s.verdicts, r.Steps)
			}
			checkOnce(k, measureLost, at.name+", "+id, s.measures, r.FollowUps)
			sitesByOrder[order] = append(sitesByOrder[order], at.name)
			s.finalOrder = string(order)
			if r.Status == client.VerdictConfirmed && !slices.Contains(s.hits, id) {
				s.hits = append(s.hits, id)
			}
		}
	}
	if len(sitesByOrder) > 1 {
		k.fail(ordersDiffer, "%s: %v", s.records[0], sitesByOrder)
	} else if k.err == nil && !slices.Contains(s.want, client.Order(s.finalOrder)) {
		k.fail(orderWrong, "%s: %s, want %v", s.records[0], s.finalOrder, s.want)
	}
	for _, id := range s.hits {
		if err := k.verifyCourtFile(ctx, id); err != nil {
			k.fail(courtFileBad, "%s from %s: %v", id, k.centre.getSite().name, err)
		}
	}
}

// checkOnce checks that a record holds each acknowledged verdict or measure exactly once.
func checkOnce[T comparable](k *checker, lost Kind, where string, acknowledged, held []T) {
	for _, x := range acknowledged {
		if first := slices.Index(held, x); first < 0 {
			k.fail(lost, "%s: %v is not in %v", where, x, held)
		} else if slices.Contains(held[first+1:], x) {
			k.fail(recordedTwice, "%s: %v in %v", where, x, held)
		}
	}
}

// verifyCourtFile exports a hit, and verifies the file as a court does. The file stays in the folder if it is not sound.
func (k *checker) verifyCourtFile(ctx context.Context, id string) error {
	opt := k.country.opt
	r := request{token: k.centre.administrator, method: http.MethodPost, path: "/v1/adjudications/" + id + "/dossier"}
	r.body = object{"recipient": "Tribunal de Dakar", "reason": "requisition 112/2026"}
	var archive []byte
	at := k.centre.getSite()
	err := at.send(ctx, r, &archive)
	if refused, ok := errors.AsType[*benchmarks.Refusal](err); ok && refused.Code == "proof_required" {
		proof := request{token: r.token, method: http.MethodPost, path: "/v1/me/presence", body: object{"password": password}}
		err = errors.Join(at.send(ctx, proof, nil), at.send(ctx, r, &archive))
	}
	if err != nil {
		return err
	}
	path := filepath.Join(opt.Dir, id+".zip")
	if err := os.WriteFile(path, archive, 0o600); err != nil {
		return err
	}
	out, err := exec.CommandContext(ctx, opt.Binary, "audit", "verify", path, "--ca", opt.Home.Admin.CAFile).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	if bytes.Contains(out, []byte("MISSING")) || !bytes.Contains(out, []byte(id)) {
		return fmt.Errorf("it is incomplete: %s", out)
	}
	if err := k.photos.findIn(archive); err != nil {
		return err
	}
	return os.Remove(path)
}

func (k *checker) checkEnding(ctx context.Context, at *site, e ending) {
	found, _, err := at.search(ctx, at.side.officer, e.person)
	if err != nil {
		k.fail(endingLost, "%s: %v", at.name, err)
	} else if slices.Contains(found, e.entry) {
		k.fail(endingLost, "%s finds %s", at.name, e.entry)
	}
}

func (k *checker) checkDisabling(ctx context.Context, at *site, a account) {
	switch isDisabled, err := at.isDisabled(ctx, a.id); {
	case err != nil:
		k.fail(disablingLost, "%s: %v", at.name, err)
	case !isDisabled:
		k.fail(disablingLost, "%s lists %s as enabled", at.name, a.id)
	case at.side == a.side:
		err := at.send(ctx, request{token: a.token, method: http.MethodGet, path: "/v1/me"}, nil)
		// After many invalid credentials from one address, a node refuses further ones with 429. Valid ones still work.
		if !benchmarks.HasStatus(err, http.StatusUnauthorized, http.StatusTooManyRequests) {
			k.fail(disablingLost, "%s does not refuse the session of %s: %v", at.name, a.id, err)
		}
	}
}
