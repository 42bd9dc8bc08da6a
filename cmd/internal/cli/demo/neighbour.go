package demo

import (
	"context"
	"path/filepath"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// findNeighboursMan follows an entry from the neighbour's list to an arrest here, and the hit report back to the neighbour.
func (d *demo) findNeighboursMan(ctx context.Context) error {
	d.beginScene("Mali lists a smuggler, and he is found in Utopia")
	p := &d.cast.foreigner
	if _, err := p.enrol(ctx, d.neighbour.admin[0]); err != nil {
		return err
	}
	listed := time.Now()
	if err := d.awaitCopy(ctx); err != nil {
		return err
	}
	d.tell("Mali's signed entry arrives in %.1f s. He gives his name at the desk.", time.Since(listed).Seconds())
	man, post := p.comeToDesk(nil), secondLine{staff: d.home.staff, deskKey: d.officerKey}
	if err := d.find(ctx, 0, p, newNameSearch(man.name, man.birth)); err != nil {
		return err
	}
	record, err := post.refer(ctx, man)
	if err != nil {
		return err
	}
	if err := post.arrest(ctx, record); err != nil {
		return err
	}
	d.tell("Two supervisors confirm, and record his arrest.")
	return d.awaitHitReport(ctx, p)
}

// card is what 'vigie partner init' prints.
type card struct{ File, Fingerprint string }

// pairCountries runs the commands by which two administrators make their countries partners.
// Utopia's card names the link's ports, since an edge post also calls the addresses on that card.
func (d *demo) pairCountries(ctx context.Context) error {
	home, neighbour := d.home, d.neighbour
	for i := range home.Len() {
		address, err := d.link.relay(home.PartnerAddr(i))
		if err != nil {
			return err
		}
		d.relays = append(d.relays, address)
	}
	homeCard, err := home.writeCard(ctx, d.relays...)
	if err != nil {
		return err
	}
	neighbourCard, err := neighbour.writeCard(ctx, neighbour.PartnerAddr(0))
	if err != nil {
		return err
	}
	if err := neighbour.addPartner(ctx, homeCard); err != nil {
		return err
	}
	return home.addPartner(ctx, neighbourCard)
}

func (c *country) writeCard(ctx context.Context, addresses ...string) (written card, err error) {
	args := []string{"partner", "init", filepath.Join(c.dir, "demo.card"), "--name", c.authority, "--key", filepath.Join(c.dir, "demo.key")}
	err = c.Run(ctx, &written, appendAddresses(args, addresses)...)
	return written, err
}

func appendAddresses(args, addresses []string) []string {
	for _, address := range addresses {
		args = append(args, "--address", address)
	}
	return args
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
