package demo

import (
	"context"
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// newSearch returns an officer's search that says nothing of the traveller yet.
func newSearch() client.MatchRequest {
	return client.MatchRequest{Purpose: "border_check", Reason: "demonstration of vigie", Limit: 3}
}

func newNameSearch(name, birth string) client.MatchRequest {
	req := newSearch()
	req.Names, req.Birth = []client.ProbeName{{Full: name}}, client.ProbeBirth{Date: birth}
	return req
}

func misspeltName() client.MatchRequest {
	return newNameSearch(MisspeltName, MisspeltBirth)
}

func (d *demo) passInnocent(ctx context.Context) error {
	const name, birth = "Awa Tendeng", "1996-09-02"
	d.beginScene("An innocent traveller passes: %s, born %s", name, birth)
	lead, err := d.search(ctx, 0, newNameSearch(name, birth))
	if err != nil {
		return err
	}
	d.expect(lead.Outcome == client.LeadOutcomeNone, "the innocent traveller did not pass")
	return nil
}

// findFace searches a photo alone. Among guests, it prefers somebody who has a second photo.
func (d *demo) findFace(ctx context.Context) error {
	p := &d.cast.byFace
	if guests := d.cast.guests; len(guests) > 0 {
		p = guests[max(0, slices.IndexFunc(guests, func(p *person) bool { return p.second != nil }))]
	}
	photo, err := p.takePhoto()
	if err != nil || photo == nil {
		return err
	}
	if p.second != nil {
		d.beginScene("A face is found: another photo of %s", p.name())
	} else {
		d.beginScene("A face is found (an altered copy of the listed photo, so no test of accuracy)")
	}
	return d.find(ctx, 0, p, newSearch(), client.Picture{Bytes: photo})
}

func (d *demo) findName(ctx context.Context) error {
	d.beginScene("A misspelt name is found: %q, born in %s", MisspeltName, MisspeltBirth)
	return d.find(ctx, 1, &d.cast.byName, misspeltName())
}

func (d *demo) findPassport(ctx context.Context) error {
	req := newSearch()
	req.Mrz.Lines = SpecimenMRZ()
	d.beginScene("A passport is found by its machine-readable zone")
	for _, line := range req.Mrz.Lines {
		d.tell("%s", line)
	}
	return d.find(ctx, 2, &d.cast.byPassport, req)
}

// search asks a node as the officer, and prints the lead.
func (d *demo) search(ctx context.Context, node int, req client.MatchRequest, photos ...client.Picture) (*client.Lead, error) {
	lead, err := cli.SendMatch(ctx, d.officer[node], req, photos)
	if err != nil {
		return nil, fmt.Errorf("search on %s: %w", d.home.Name(node), err)
	}
	return lead, d.showLead(*lead)
}

func isFound(lead *client.Lead, p *person) bool {
	return lead.Outcome == client.LeadOutcomeRefer && len(lead.Candidates) > 0 && lead.Candidates[0].EntryId == p.id
}

// find searches for p, and records a failure if p is not the first lead.
func (d *demo) find(ctx context.Context, node int, p *person, req client.MatchRequest, photos ...client.Picture) error {
	lead, err := d.search(ctx, node, req, photos...)
	if err == nil {
		d.expect(isFound(lead, p), "the entry that was looked for is not at rank 1")
	}
	return err
}

// openDesks connects the story's officer to each node, and waits until all have the list.
func (d *demo) openDesks(ctx context.Context) (err error) {
	if d.officer, err = d.home.connect(d.officerKey); err != nil {
		return err
	}
	return d.home.awaitAgreement(ctx, 0)
}
