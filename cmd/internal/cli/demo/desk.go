package demo

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/specimen"
	"vigie/watchlist"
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
	return newNameSearch(specimen.MisspeltName, specimen.MisspeltBirth)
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
	_, err = d.findAndRefer(ctx, 0, p, newSearch(), client.Picture{Bytes: photo})
	return err
}

func (d *demo) findName(ctx context.Context) error {
	d.beginScene("A misspelt name is found: %q, born in %s", specimen.MisspeltName, specimen.MisspeltBirth)
	_, err := d.findAndRefer(ctx, 1, &d.cast.byName, misspeltName())
	return err
}

func (d *demo) findPassport(ctx context.Context) error {
	req := newSearch()
	req.Mrz.Lines = specimen.MRZ()
	d.beginScene("A passport is found by its machine-readable zone")
	for _, line := range req.Mrz.Lines {
		d.tell("%s", line)
	}
	_, err := d.findAndRefer(ctx, 2, &d.cast.byPassport, req)
	return err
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

// referral is a traveller who waits for the second line.
type referral struct {
	record string
	// verdict is what the officer sent.
	verdict client.VerdictInput
}

// findAndRefer searches for p and sends the traveller to the second line. If p is not found, it records that and returns no record.
func (d *demo) findAndRefer(ctx context.Context, node int, p *person, req client.MatchRequest, photos ...client.Picture) (referral, error) {
	lead, err := d.search(ctx, node, req, photos...)
	if err != nil {
		return referral{}, err
	}
	if !d.expect(isFound(lead, p), "the entry that was looked for is not at rank 1") {
		return referral{}, nil
	}
	verdict := client.VerdictInput{Receipt: lead.Receipt, EntryId: p.id, Verdict: client.VerdictPossible}
	taken, err := giveVerdict(ctx, d.officer[node], verdict)
	if err != nil {
		return referral{}, fmt.Errorf("refer the traveller: %w", err)
	}
	if err := attachTraveller(ctx, d.officer[node], taken, describeTraveller(req, lead.Mrz), p); err != nil {
		return referral{}, fmt.Errorf("send the traveller's data: %w", err)
	}
	return referral{taken.Id, verdict}, nil
}

// attachTraveller sends the traveller's data after a referral, with a photo of p if there is one.
func attachTraveller(ctx context.Context, officer *client.Client, taken *client.VerdictTaken, t client.Traveller, p *person) error {
	photo, err := p.takePhoto()
	if err != nil {
		return err
	}
	if photo != nil {
		fitted := [][]byte{photo}
		if err := cli.FitPhotos(ctx, officer, fitted, watchlist.MaxAttachedPhoto); err != nil {
			return err
		}
		t.Photos = []client.TravellerPhoto{{Image: fitted[0]}}
	}
	return cli.Check(officer.AttachTraveller(ctx, taken.Id, client.AttachmentInput{Token: taken.AttachToken, Traveller: t}))
}

func giveVerdict(ctx context.Context, officer *client.Client, in client.VerdictInput) (*client.VerdictTaken, error) {
	return cli.Answer[client.VerdictTaken](officer.GiveVerdict(ctx, &client.GiveVerdictParams{IdempotencyKey: cli.IdempotencyKey()}, in))
}

// describeTraveller joins what the officer typed and scanned.
func describeTraveller(req client.MatchRequest, zone client.MrzResult) client.Traveller {
	t := client.Traveller{Birth: cmp.Or(req.Birth.Date, zone.Birth.Date), Sex: zone.Sex, Nationality: zone.Nationality}
	for _, name := range req.Names {
		t.Names = append(t.Names, name.Full)
	}
	if zone.Number != "" {
		t.Names = append(t.Names, zone.Surname+" "+zone.Given)
		t.Documents = []client.TravellerDocument{{Number: zone.Number, Issuer: zone.Issuer}}
	}
	return t
}
