package demo

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist"
)

// loadList adds the story's persons to the list. They come last, and so head the console's list.
func (d *demo) loadList(ctx context.Context) error {
	if err := d.enrolGuests(ctx); err != nil {
		return err
	}
	for _, p := range []*person{&d.cast.byFace, &d.cast.byName, &d.cast.byPassport, &d.cast.namesake} {
		if _, err := p.enrol(ctx, d.home.admin[0]); err != nil {
			return err
		}
	}
	if err := d.reportStolenPassport(ctx); err != nil {
		return err
	}
	d.say("Utopia lists %d persons. Vigie gives leads; a person decides.", listSize+len(d.cast.guests))
	return nil
}

// enrolGuests enrols the portraits of --faces. Those that the face gate refuses are named and left out.
func (d *demo) enrolGuests(ctx context.Context) error {
	var kept []*person
	for _, p := range d.cast.guests {
		_, err := p.enrol(ctx, d.home.admin[0])
		switch code := cli.ProblemCode(err); {
		case strings.HasPrefix(code, "no_face"), strings.HasPrefix(code, "face_"), code == "multiple_faces":
			d.say("The portrait of %s is left out: %s.", p.name(), strings.ReplaceAll(code, "_", " "))
		case err != nil:
			return err
		default:
			kept = append(kept, p)
		}
	}
	d.expect(len(kept) > 0 || len(d.cast.guests) == 0, "no portrait could be enrolled")
	d.cast.guests = kept
	return nil
}

func importCrowd(ctx context.Context, admin *client.Client, crowd []watchlist.Entry) error {
	line := 0
	for chunk := range slices.Chunk(crowd, cli.ImportChunkLines) {
		req := client.ImportRequest{Label: "demonstration"}
		for i := range chunk {
			line++
			req.Lines = append(req.Lines, client.ImportLine{Line: line, Entry: list.EntryInput(&chunk[i])})
		}
		params := &client.ImportEntriesParams{IdempotencyKey: cli.IdempotencyKey()}
		report, err := cli.Answer[client.ImportReport](admin.ImportEntries(ctx, "demo", params, req))
		if err != nil {
			return fmt.Errorf("load the list: %w", err)
		}
		for _, result := range report.Results {
			if result.Outcome == "rejected" {
				return fmt.Errorf("the node refused line %d of the list: %s", result.Line, result.Code)
			}
		}
	}
	return nil
}

// reportStolenPassport reports a document of nobody who is listed, for an example in the console.
func (d *demo) reportStolenPassport(ctx context.Context) error {
	now := time.Now().UTC().Truncate(time.Second)
	report := client.ReportInput{
		Type: "passport", Issuer: homeCode, Number: "S61937204", Status: "stolen", Reference: SpecimenMark, Specimen: true,
		Reported: now.AddDate(0, -1, 0).Format(time.DateOnly), KeepUntil: now.AddDate(1, 0, 0),
	}
	return cli.Check(d.home.admin[0].CreateReport(ctx, &client.CreateReportParams{IdempotencyKey: cli.IdempotencyKey()}, report))
}

// backUpList does what the console's Today asks for: it takes the key of the backups, and has the first one made.
func (d *demo) backUpList(ctx context.Context) error {
	if err := d.home.Run(ctx, nil, "backup", "key", "--take", "--out", filepath.Join(d.dir, "demo-backup.key")); err != nil {
		return err
	}
	return cli.Check(d.home.admin[0].MakeBackup(ctx))
}
