package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// tour runs the actions that the start page asks for. The visitor may do each thing on the real screens, or skip it: an action does
// only what is left to do. The steps are in api/console/web/demo/steps.ts.
type tour struct {
	home, edge, neighbour *country
	link                  *link
	cast                  *cast
	// keepsData is true under --data, where a visitor's face would outlast the demonstration.
	keepsData bool

	// mu lets one action run at a time, and guards the fields below and the cast's ids.
	mu sync.Mutex
	// began is when the present step began.
	began   time.Time
	visitor *person
}

// scene is a traveller of the tour, and the post that he comes to.
type scene struct {
	post secondLine
	traveller
}

func (t *tour) centreLine() secondLine { return secondLine{staff: t.home.staff} }
func (t *tour) edgeLine() secondLine   { return secondLine{staff: t.edge.staff, prefix: edgePrefix} }

// findScene returns the scene of a traveller whom the start page names.
func (t *tour) findScene(name string) (scene, error) {
	centre, edge := t.centreLine(), t.edgeLine()
	switch name {
	case "namesake":
		return scene{centre, t.cast.byName.comeToDesk(t.cast.stranger)}, nil
	case "smuggler":
		photo, err := t.cast.byFace.takePhoto()
		return scene{edge, t.cast.byFace.comeToDesk(photo)}, err
	case "foreigner":
		return scene{centre, t.cast.foreigner.comeToDesk(nil)}, nil
	}
	return scene{}, ErrUnknown
}

// run runs an action, such as "cut" or "refer-namesake", and returns the id of what is to be shown next.
func (t *tour) run(ctx context.Context, action string, photo []byte) (string, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch action {
	case "reset":
		return "", t.reset(ctx)
	case "prepare":
		return "", t.prepare(ctx)
	case "cut", "mend":
		t.link.setCut(action == "cut")
		return "", nil
	case "kill":
		return "", t.home.killLeader(ctx)
	case "revive":
		return "", t.home.revive(ctx)
	case "list-visitor":
		return "", t.listVisitor(ctx, photo)
	}
	verb, name, _ := strings.Cut(action, "-")
	s, err := t.findScene(name)
	if err != nil {
		return "", err
	}
	return t.play(ctx, verb, s)
}

// play takes a scene as far as the verb says.
func (t *tour) play(ctx context.Context, verb string, s scene) (string, error) {
	if !slices.Contains([]string{"refer", "free", "confirm", "report"}, verb) {
		return "", ErrUnknown
	}
	record, err := t.findOrRefer(ctx, s, verb == "confirm" || verb == "report")
	switch {
	case err != nil || verb == "refer":
		return record, err
	case verb == "free":
		return record, s.post.decide(ctx, "supervisor", record, client.VerdictNotSamePerson)
	case verb == "confirm":
		return record, s.post.decide(ctx, "chief", record, client.VerdictConfirmed)
	}
	if err := s.post.arrest(ctx, record); err != nil {
		return "", err
	}
	t.link.setCut(false)
	return s.listed.id, t.findOwner(s.listed).awaitArrest(ctx, s.listed)
}

// findOrRefer returns the traveller's record of this step. It refers him if nobody has, or if he is to be arrested and was let go.
func (t *tour) findOrRefer(ctx context.Context, s scene, isWanted bool) (string, error) {
	records, err := s.post.listRecords(ctx, s.listed)
	if err != nil {
		return "", err
	}
	for _, r := range records {
		isLetGo := r.Status != client.VerdictConfirmed && !r.Stop.AtPost
		if !r.OpenedAt.Before(t.began) && (!isWanted || !isLetGo) {
			return r.Id, nil
		}
	}
	return s.post.refer(ctx, s.traveller)
}

func (t *tour) findOwner(p *person) *country {
	if p == &t.cast.foreigner {
		return t.neighbour
	}
	return t.home
}

func (t *tour) listPersons() []*person {
	return []*person{&t.cast.byName, &t.cast.byFace, &t.cast.foreigner}
}

// prepare takes back what a visitor has changed within a step. It leaves the link, the servers and the stops as the step has them.
func (t *tour) prepare(ctx context.Context) error {
	if err := t.repair(ctx); err != nil {
		return err
	}
	for _, p := range t.listPersons() {
		if err := t.renewWarrant(ctx, p, ""); err != nil {
			return fmt.Errorf("renew the warrant %s: %w", p.entry.CaseReference, err)
		}
	}
	return nil
}

// reset mends what is broken, and closes the cases of the tour's persons, so that any step can begin.
func (t *tour) reset(ctx context.Context) error {
	t.link.setCut(false)
	if err := t.home.revive(ctx); err != nil {
		return err
	}
	if err := t.repair(ctx); err != nil {
		return err
	}
	for _, p := range t.listPersons() {
		if err := t.closeCase(ctx, p); err != nil {
			return fmt.Errorf("close the case %s: %w", p.entry.CaseReference, err)
		}
	}
	t.began = time.Now().Truncate(time.Millisecond)
	return nil
}

// closeCase sends away whoever waits or is held as this person. If a lead on him would no longer be a plain one, he gets a new warrant.
func (t *tour) closeCase(ctx context.Context, p *person) error {
	var ending client.EndKind
	for _, post := range []secondLine{t.centreLine(), t.edgeLine()} {
		records, err := post.listRecords(ctx, p)
		if err != nil {
			return err
		}
		for _, r := range records {
			// The centre has copies of the edge post's records.
			if isEdge := post.prefix != ""; strings.EqualFold(r.Post, edgePost) != isEdge {
				continue
			}
			isWanted := r.Status == client.VerdictConfirmed || (r.Awaits && r.Stop.AtPost)
			if r.Stop.AtPost {
				if err := post.closeStop(ctx, r.Id, isWanted); err != nil {
					return err
				}
			}
			if isWanted {
				ending = client.EndKindExecuted
			} else if !r.Clearance.Until.IsZero() {
				ending = cmp.Or(ending, client.EndKindLifted)
			}
		}
	}
	if ending == client.EndKindExecuted {
		if err := t.awaitHandover(ctx, p); err != nil {
			return err
		}
	}
	return t.renewWarrant(ctx, p, ending)
}

// awaitHandover returns once the centre knows that nobody is held as this person. Until then it would find him on a new warrant.
func (t *tour) awaitHandover(ctx context.Context, p *person) error {
	return await(ctx, "the handover", func() (bool, error) {
		records, err := t.centreLine().listRecords(ctx, p)
		return err == nil && !slices.ContainsFunc(records, func(r client.Adjudication) bool { return r.Stop.AtPost }), err
	})
}

// renewWarrant ends a person's warrant if there is an ending or a visitor has changed it, and lists him again if he is then not wanted.
// It returns once the post that he comes to has the warrant.
func (t *tour) renewWarrant(ctx context.Context, p *person, ending client.EndKind) error {
	owner, err := t.findOwner(p).connectAdmin()
	if err != nil {
		return err
	}
	entry, err := readEntry(ctx, owner, p)
	if err != nil {
		return err
	}
	isOpen := entry.Status == "active" || entry.Status == "suspended"
	if entry.Revision != p.revision {
		ending = cmp.Or(ending, client.EndKindLifted)
	}
	if isOpen && ending != "" {
		if err := p.withdraw(ctx, owner, ending); err != nil {
			return err
		}
	}
	if !isOpen || ending != "" {
		if p == &t.cast.byFace && t.link.isDown() {
			t.link.setCut(false) // The post must learn of the new warrant.
			defer t.link.setCut(true)
		}
		p.entry.CaseReference = t.cast.newCaseReference()
		if _, err := p.enrol(ctx, owner); err != nil {
			return err
		}
	}
	at := t.home
	if p == &t.cast.byFace {
		at = t.edge
	}
	reader, err := at.connectAdmin()
	if err != nil {
		return err
	}
	return await(ctx, "the warrant", func() (bool, error) { return isListed(ctx, reader, p) })
}

// readEntry returns a person's entry as a node has it, or an empty one if the node has none.
func readEntry(ctx context.Context, api *client.Client, p *person) (*client.Entry, error) {
	entry, err := cli.Answer[client.Entry](api.GetEntry(ctx, p.id, &client.GetEntryParams{Consistency: "local"}))
	problem, isRefused := errors.AsType[*cli.ProblemError](err)
	if isRefused && (problem.Status == http.StatusNotFound || problem.Status == http.StatusGone) {
		return &client.Entry{}, nil
	} else if err != nil {
		return nil, fmt.Errorf("read entry %s: %w", p.entry.CaseReference, err)
	}
	return entry, nil
}

// isListed reports whether a node has the person's warrant in force.
func isListed(ctx context.Context, api *client.Client, p *person) (bool, error) {
	entry, err := readEntry(ctx, api, p)
	return err == nil && entry.Status == "active", err
}

// listVisitor lists the visitor by a photo, in place of the one who was listed before.
func (t *tour) listVisitor(ctx context.Context, photo []byte) error {
	if t.keepsData || len(photo) == 0 {
		return errors.New("a visitor is listed by a photo, and only without --data")
	}
	admin, err := t.home.connectAdmin()
	if err != nil {
		return err
	}
	visitor := &person{entry: SpecimenPerson(0, "Visiteur Spécimen", time.Now()), portrait: photo}
	visitor.entry.CaseReference, visitor.entry.Action = t.cast.newCaseReference(), watchlist.ActionInquiryCheck
	if _, err := visitor.enrol(ctx, admin); err != nil {
		return err
	}
	err = t.unlistVisitor(ctx, admin)
	t.visitor = visitor
	return err
}

// unlistVisitor ends the entry of the last visitor, if it is still in force.
func (t *tour) unlistVisitor(ctx context.Context, admin *client.Client) error {
	if t.visitor == nil {
		return nil
	}
	if isWanted, err := isListed(ctx, admin, t.visitor); err != nil || !isWanted {
		return err
	}
	return t.visitor.withdraw(ctx, admin, client.EndKindLifted)
}
