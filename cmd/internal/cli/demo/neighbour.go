package demo

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// findNeighboursMan follows an entry from the neighbour's list to an arrest here, and the hit report back to the neighbour.
func (d *demo) findNeighboursMan(ctx context.Context) error {
	d.beginScene("Mali lists a smuggler, and he is found in Utopia")
	if err := pairCountries(ctx, d.home, d.neighbour); err != nil {
		return fmt.Errorf("pair the countries: %w", err)
	}
	p := &d.cast.foreigner
	if _, err := p.enrol(ctx, d.neighbour.admin[0]); err != nil {
		return err
	}
	listed := time.Now()
	if err := d.awaitCopy(ctx); err != nil {
		return err
	}
	d.tell("Mali's signed entry arrives in %.1f s. He gives his name at the desk.", time.Since(listed).Seconds())
	referred, err := d.findAndRefer(ctx, 0, p, newNameSearch(p.name(), p.entry.Births[0].From.String()))
	if err != nil || referred.record == "" {
		return err
	}
	if err := d.confirmAndArrest(ctx, referred); err != nil {
		return fmt.Errorf("confirm the hit: %w", err)
	}
	d.tell("The supervisor and the officer both confirm, and record his arrest.")
	return d.awaitHitReport(ctx, p)
}

// card is what 'vigie partner init' prints.
type card struct{ File, Fingerprint string }

// pairCountries runs the commands by which two administrators make their countries partners.
func pairCountries(ctx context.Context, home, neighbour *country) error {
	homeCard, err := home.writeCard(ctx)
	if err != nil {
		return err
	}
	neighbourCard, err := neighbour.writeCard(ctx)
	if err != nil {
		return err
	}
	if err := neighbour.addPartner(ctx, homeCard); err != nil {
		return err
	}
	return home.addPartner(ctx, neighbourCard)
}

func (c *country) writeCard(ctx context.Context) (written card, err error) {
	args := []string{"partner", "init", filepath.Join(c.dir, "demo.card"), "--name", c.authority, "--key", filepath.Join(c.dir, "demo.key")}
	for i := range c.Len() {
		args = append(args, "--address", c.PartnerAddr(i))
	}
	err = c.Run(ctx, &written, args...)
	return written, err
}

func (c *country) addPartner(ctx context.Context, partner card) error {
	const groups = "identity,documents,templates,photo,case"
	return c.Run(ctx, nil, "partner", "add", partner.File, "--fingerprint", partner.Fingerprint, "--share", groups)
}

// awaitCopy waits until the first node has the neighbour's only entry.
func (d *demo) awaitCopy(ctx context.Context) error {
	return await(ctx, "the neighbour's entry", func() (bool, error) {
		partner, err := cli.Answer[client.Partner](d.home.admin[0].GetPartner(ctx, neighbourCode, &client.GetPartnerParams{}))
		return err == nil && partner.Receiving.Entries > 0, err
	})
}

// confirmAndArrest gives the two confirmations that an arrest needs, and records the arrest.
func (d *demo) confirmAndArrest(ctx context.Context, r referral) error {
	supervisor := d.supervisor[0]
	decision := client.DecisionInput{Verdict: client.VerdictConfirmed, Grounds: []client.Ground{client.GroundInterview}}
	params := &client.DecideAdjudicationParams{IdempotencyKey: cli.IdempotencyKey()}
	if err := cli.Check(supervisor.DecideAdjudication(ctx, r.record, params, decision)); err != nil {
		return err
	}
	r.verdict.Verdict, r.verdict.Grounds = decision.Verdict, decision.Grounds
	if _, err := giveVerdict(ctx, d.officer[0], r.verdict); err != nil {
		return err
	}
	arrest := client.FollowUpInput{Measure: client.MeasureArrested}
	return cli.Check(supervisor.AddFollowUp(ctx, r.record, &client.AddFollowUpParams{IdempotencyKey: cli.IdempotencyKey()}, arrest))
}

// awaitHitReport waits until the neighbour knows of the arrest, and prints what the neighbour was told.
func (d *demo) awaitHitReport(ctx context.Context, p *person) error {
	arrested := time.Now()
	return await(ctx, "the hit report", func() (bool, error) {
		reports, err := cli.Answer[client.HitReportList](d.neighbour.admin[0].ListHitReports(ctx, &client.ListHitReportsParams{EntryId: p.id}))
		if err != nil {
			return false, err
		}
		for _, r := range reports.Items {
			if r.Measure == client.MeasureArrested {
				d.tell("The hit report reaches Mali in %.1f s: %s, %s, at the post %s.", time.Since(arrested).Seconds(), r.Verdict, r.Measure, r.Post)
				return true, nil
			}
		}
		return false, nil
	})
}
