package chaos

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	"vigie/api/client"
	"vigie/benchmarks"
	"vigie/watchlist"
)

// The kinds of write that are counted, beside the verdicts and measures, which have the names of the API.
const (
	writePapers    = "papers_attached"
	writeEnding    = "alert_ended"
	writeDisabling = "account_disabled"
)

const password = "the ferry leaves before dawn"

// acknowledgement is what is read of the answer to a write.
type acknowledgement struct {
	ID          string
	Kept        bool
	AttachToken string `json:"attach_token"`
}

func (t *trial) countWrite(d *desk, kind string, isKept bool) {
	t.country.countWork(&t.country.report.Writes, d.side, kind)
	if isKept {
		t.country.countWork(&t.country.report.Kept, d.side, kind)
	}
}

func (t *trial) drawWord() string {
	const consonants, vowels = "BDFGKLMPRSTVZ", "AEIOU"
	var word strings.Builder
	for range 5 {
		word.WriteByte(consonants[t.rnd.IntN(len(consonants))])
		word.WriteByte(vowels[t.rnd.IntN(len(vowels))])
	}
	return word.String()
}

// listPerson puts a made-up person on the list, with linked warrants for his arrest.
func (t *trial) listPerson(ctx context.Context, warrants int) *person {
	p := &person{
		name:     t.drawWord() + " " + t.drawWord(),
		birth:    fmt.Sprintf("%d-%02d-%02d", 1950+t.rnd.IntN(50), 2+t.rnd.IntN(10), 1+t.rnd.IntN(28)),
		passport: fmt.Sprintf("A%09d", t.rnd.IntN(1e9)),
	}
	for i := range warrants {
		e := benchmarks.MakeEntry(p.name, nil, "")
		e["action"], e["case_reference"] = client.ActionArrest, t.makeName()
		e["births"], e["documents"] = []object{{"date": p.birth}}, p.listDocuments()
		if t.photos.Listed != nil {
			e["faces"] = []object{{"photo": object{"image": t.photos.Listed}}}
		}
		if i > 0 {
			e["same_person_as"] = p.entries[0]
		}
		var ack acknowledgement
		t.write(ctx, t.centre, request{token: t.centre.adminKey, method: http.MethodPost, path: "/v1/entries", body: e}, &ack)
		p.entries = append(p.entries, ack.ID)
	}
	return p
}

// endAlert withdraws a person's first entry. Only a voter can.
func (t *trial) endAlert(ctx context.Context, p *person, kind client.EndKind) {
	r := request{token: t.centre.adminKey, method: http.MethodPost, path: "/v1/entries/" + p.entries[0] + "/withdraw"}
	r.body = object{"kind": kind, "reason": "by the court"}
	if t.write(ctx, t.centre, r, nil) {
		t.endings = append(t.endings, ending{p, p.entries[0]})
		t.countWrite(t.centre, writeEnding, false)
	}
}

// refer has an officer search a traveller who shows a person's papers, and pass him on with these.
func (t *trial) refer(ctx context.Context, d *desk, officer string, p *person) *stop {
	s := &stop{desk: d, entry: p.entries[0], records: make([]string, len(p.entries))}
	t.repeat(ctx, d, func(at *site) error {
		found, lead, err := at.search(ctx, officer, p)
		if absent := listAbsent(p.entries, found); err == nil && len(absent) > 0 {
			return fmt.Errorf("the search does not find %v", absent)
		}
		s.receipt = lead.Receipt
		for i, entry := range p.entries {
			id := watchlist.EntryID(entry)
			s.records[i] = string(watchlist.NewAdjudicationID(id.Origin(), watchlist.QueryID(lead.QueryId), id))
		}
		return err
	})
	ack := t.giveVerdict(ctx, s, officer, client.VerdictPossible)
	if t.err != nil {
		return s
	}
	t.stops = append(t.stops, s)
	// The referral stands without its attachment, so that gets one try.
	r := request{token: officer, method: http.MethodPut, path: "/v1/adjudications/" + ack.ID + "/attachment"}
	traveller := object{"names": []string{p.name}, "documents": []object{{"number": p.passport}}}
	if t.photos.Traveller != nil {
		traveller["photos"] = []object{{"image": t.photos.Traveller}}
	}
	r.body = object{"token": ack.AttachToken, "traveller": traveller}
	if d.getSite().send(ctx, r, nil) == nil {
		t.countWrite(d, writePapers, false)
	}
	return s
}

func (v verdict) makeRequest(token, path string) request {
	body := object{"verdict": v.Verdict, "note": v.Note, "grounds": []client.Ground{client.GroundDocumentExamined}}
	return request{token: token, method: http.MethodPost, path: path, body: body}
}

func (t *trial) noteVerdict(d *desk, s *stop, v verdict, ack acknowledgement) {
	s.verdicts = append(s.verdicts, v)
	t.countWrite(d, string(v.Verdict), ack.Kept)
}

// giveVerdict gives the verdict of the officer who has searched.
func (t *trial) giveVerdict(ctx context.Context, s *stop, officer string, kind client.Verdict) (ack acknowledgement) {
	v := verdict{kind, t.makeName()}
	r := v.makeRequest(officer, "/v1/adjudications")
	r.body["receipt"], r.body["entry_id"] = s.receipt, s.entry
	if t.write(ctx, s.desk, r, &ack) {
		t.noteVerdict(s.desk, s, v, ack)
	}
	return ack
}

// decide gives the verdict of a desk's supervisor.
func (t *trial) decide(ctx context.Context, d *desk, s *stop, kind client.Verdict) {
	t.pause(ctx, 1)
	if isTaken, _ := t.tryToDecide(ctx, d, s, kind); !isTaken && t.err == nil {
		t.err = fmt.Errorf("%s refuses the verdict %s on %s", d.getSite().name, kind, s.records[0])
	}
}

// tryToDecide is like decide, for a record that somebody else may have decided. The results are those of writeUnlessRefused.
func (t *trial) tryToDecide(ctx context.Context, d *desk, s *stop, kind client.Verdict) (isTaken, isInDoubt bool) {
	v := verdict{kind, t.makeName()}
	var ack acknowledgement
	isTaken, isInDoubt = t.writeUnlessRefused(ctx, d, v.makeRequest(d.supervisor, "/v1/adjudications/"+s.records[0]+"/verdicts"), &ack)
	if isTaken {
		t.noteVerdict(d, s, v, ack)
	}
	return isTaken, isInDoubt
}

// obey waits for an order at the traveller's desk, and records the measure.
func (t *trial) obey(ctx context.Context, s *stop, order client.Order, m client.Measure) {
	t.awaitOrder(ctx, s.desk, s, order)
	r := request{token: s.desk.supervisor, method: http.MethodPost, path: "/v1/adjudications/" + s.records[0] + "/follow-ups"}
	r.body = object{"measure": m}
	var ack acknowledgement
	if t.write(ctx, s.desk, r, &ack) {
		s.measures = append(s.measures, measure{m})
		t.countWrite(s.desk, string(m), ack.Kept)
	}
}

// hire makes an account at home, and signs it in where the case is played.
func (t *trial) hire(ctx context.Context, role, office string) account {
	login := t.makeName()
	var made struct{ User struct{ ID string } }
	user := object{"login": login, "password": password, "role": role, "post": office, "must_change": false}
	t.write(ctx, t.centre, request{token: t.centre.adminKey, method: http.MethodPost, path: "/v1/users", body: user}, &made)
	var session struct{ Token string }
	t.repeat(ctx, t.here, func(at *site) error {
		// Signing in before the account has arrived would count as guessing passwords.
		if _, err := at.isDisabled(ctx, made.User.ID); err != nil {
			return err
		}
		return at.send(ctx, request{method: http.MethodPost, path: "/v1/sessions", body: object{"login": login, "password": password}}, &session)
	})
	return account{id: made.User.ID, token: session.Token, side: t.here.side}
}

// awaitAtPost waits until the post holds an account. It would never get one that was disabled before.
func (t *trial) awaitAtPost(ctx context.Context, a account) {
	t.repeat(ctx, &desk{side: t.country.post}, func(at *site) error {
		_, err := at.isDisabled(ctx, a.id)
		return err
	})
}

// disable has a desk's administrator disable an account.
func (t *trial) disable(ctx context.Context, d *desk, a account) {
	r := request{token: d.adminKey, method: http.MethodPatch, path: "/v1/users/" + a.id, body: object{"disabled": true}}
	if t.write(ctx, d, r, nil) {
		t.disabled = append(t.disabled, a)
		t.countWrite(d, writeDisabling, false)
	}
}
