package demo

import (
	"context"
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// secondLine does what a post's people do with a traveller. Each method skips what somebody has done already.
type secondLine struct {
	staff *staff
	// prefix starts the logins of the post's staff.
	prefix string
	// deskKey, if set, is an API key that searches and refers in place of the officer.
	deskKey string
}

// traveller is somebody at the desk, and the listed person whom he may be.
type traveller struct {
	name, birth string
	// photo is nil if none is taken.
	photo  []byte
	listed *person
}

func (s secondLine) connectDesk(ctx context.Context) (*client.Client, error) {
	if s.deskKey != "" {
		return s.staff.connect(s.deskKey)
	}
	return s.staff.signIn(ctx, s.prefix+"officer")
}

// refer searches a traveller as the post's officer, sends him to the second line, and returns his record.
func (s secondLine) refer(ctx context.Context, t traveller) (string, error) {
	officer, err := s.connectDesk(ctx)
	if err != nil {
		return "", err
	}
	var photos []client.Picture
	if t.photo != nil {
		photos = append(photos, client.Picture{Bytes: t.photo})
	}
	lead, err := cli.SendMatch(ctx, officer, newNameSearch(t.name, t.birth), photos)
	if err != nil {
		return "", fmt.Errorf("search the traveller: %w", err)
	}
	verdict := client.VerdictInput{Receipt: lead.Receipt, EntryId: t.listed.id, Verdict: client.VerdictPossible}
	params := &client.GiveVerdictParams{IdempotencyKey: cli.IdempotencyKey()}
	taken, err := cli.Answer[client.VerdictTaken](officer.GiveVerdict(ctx, params, verdict))
	if err != nil {
		return "", fmt.Errorf("refer the traveller: %w", err)
	}
	shown := client.Traveller{Names: []string{t.name}, Birth: t.birth}
	if t.photo != nil {
		fitted := [][]byte{t.photo}
		if err := cli.FitPhotos(ctx, officer, fitted, watchlist.MaxAttachedPhoto); err != nil {
			return "", err
		}
		shown.Photos = []client.TravellerPhoto{{Image: fitted[0]}}
	}
	return taken.Id, cli.Check(officer.AttachTraveller(ctx, taken.Id, client.AttachmentInput{Token: taken.AttachToken, Traveller: shown}))
}

// listRecords returns the stops on a listed person, the last changed first.
func (s secondLine) listRecords(ctx context.Context, p *person) ([]client.Adjudication, error) {
	chief, err := s.staff.signIn(ctx, s.prefix+"chief")
	if err != nil {
		return nil, err
	}
	list, err := cli.Answer[client.AdjudicationList](chief.ListAdjudications(ctx, &client.ListAdjudicationsParams{EntryId: p.id}))
	if err != nil {
		return nil, fmt.Errorf("list the stops: %w", err)
	}
	// A lead that the officer has settled at the desk is no stop.
	return slices.DeleteFunc(list.Items, func(r client.Adjudication) bool { return r.Stop == nil }), nil
}

// act reads a record as one member of the staff, and lets that member do something with it if it has an order.
func (s secondLine) act(ctx context.Context, login, id string, do func(*client.Client, *client.Adjudication) error) error {
	api, err := s.staff.signIn(ctx, s.prefix+login)
	if err != nil {
		return err
	}
	record, err := cli.Answer[client.Adjudication](api.GetAdjudication(ctx, id, &client.GetAdjudicationParams{}))
	if err != nil {
		return fmt.Errorf("read the stop: %w", err)
	}
	if record.Stop == nil || record.Instruction == nil {
		return nil
	}
	return do(api, record)
}

// decide gives a verdict, if the record still takes it from this member of the staff.
func (s secondLine) decide(ctx context.Context, login, id string, verdict client.Verdict) error {
	return s.act(ctx, login, id, func(api *client.Client, record *client.Adjudication) error {
		if record.Status != client.VerdictPossible || !slices.Contains(record.Instruction.Verdicts, verdict) {
			return nil
		}
		in := client.DecisionInput{Verdict: verdict, Grounds: []client.Ground{client.GroundInterview}}
		err := cli.Check(api.DecideAdjudication(ctx, id, &client.DecideAdjudicationParams{IdempotencyKey: cli.IdempotencyKey()}, in))
		if code := cli.ProblemCode(err); code == "same_person" || code == "bad_transition" {
			return nil // The verdict has been given, perhaps by the visitor just now.
		}
		return err
	})
}

// recordMeasure records a measure, if the traveller is at the post and the node's order allows it.
func (s secondLine) recordMeasure(ctx context.Context, id string, measure client.Measure) error {
	return s.act(ctx, "supervisor", id, func(api *client.Client, record *client.Adjudication) error {
		if !record.Stop.AtPost || record.Stop.Measure == measure || !slices.Contains(record.Instruction.Measures, measure) {
			return nil
		}
		in := client.FollowUpInput{Measure: measure, ValidityChecked: record.Instruction.NeedsOwner}
		if measure == client.MeasureHandedOver {
			in.Recipient = "Parquet SPÉCIMEN"
		}
		return cli.Check(api.AddFollowUp(ctx, id, &client.AddFollowUpParams{IdempotencyKey: cli.IdempotencyKey()}, in))
	})
}

// arrest gives both confirmations, and records the arrest.
func (s secondLine) arrest(ctx context.Context, id string) error {
	for _, login := range []string{"chief", "supervisor"} {
		if err := s.decide(ctx, login, id, client.VerdictConfirmed); err != nil {
			return fmt.Errorf("confirm the hit: %w", err)
		}
	}
	return s.recordMeasure(ctx, id, client.MeasureArrested)
}

// closeStop hands a wanted traveller over, and lets any other go.
func (s secondLine) closeStop(ctx context.Context, id string, isWanted bool) (err error) {
	if isWanted {
		err = s.arrest(ctx, id)
	} else {
		err = s.decide(ctx, "supervisor", id, client.VerdictNotSamePerson)
	}
	if err != nil {
		return err
	}
	for _, measure := range []client.Measure{client.MeasureHandedOver, client.MeasureReleased} {
		if err := s.recordMeasure(ctx, id, measure); err != nil {
			return fmt.Errorf("record the measure %s: %w", measure, err)
		}
	}
	return nil
}
