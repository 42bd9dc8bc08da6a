package main

import (
	"context"
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/matcher/eval/conditions"
)

// count is how many of some searches or photos had a result.
type count struct{ some, all int }

func (c *count) String() string {
	return fmt.Sprintf("%d of %d (%.1f %%)", c.some, c.all, 100*float64(c.some)/float64(c.all))
}

// trial is the measurement of one group on one node.
type trial struct {
	node    *node
	persons []person
	// entries are those of the persons, while they are listed.
	entries []string
	rows    []string
	counts  map[string]*count
}

func (t *trial) note(row string, applies bool) {
	if t.counts[row] == nil {
		t.rows, t.counts[row] = append(t.rows, row), new(count)
	}
	t.counts[row].all++
	if applies {
		t.counts[row].some++
	}
}

func (t *trial) run(ctx context.Context) error {
	if err := t.whileListed(ctx, "", t.travelOnCleanList); err != nil {
		return err
	}
	for _, fault := range conditions.Faults {
		err := t.whileListed(ctx, fault, func(ctx context.Context, i int) error {
			return t.noteLoss(ctx, fmt.Sprintf("lost, %s on the listed photo", fault), i, t.persons[i].live.image)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// whileListed lists everybody, with a fault on his photo unless that is "", calls travel for each, and ends the entries.
func (t *trial) whileListed(ctx context.Context, fault conditions.Condition, travel func(ctx context.Context, i int) error) error {
	t.entries = nil
	for _, p := range t.persons {
		image := p.listed.spoilt[fault]
		if fault == "" {
			image = p.listed.image
		}
		id, isWeak, err := t.node.list(ctx, p.papers, image)
		if err != nil {
			return err
		}
		t.entries = append(t.entries, id)
		if fault == "" {
			t.note("clean listed photos called weak", isWeak)
		}
	}
	for i := range t.persons {
		if err := travel(ctx, i); err != nil {
			return err
		}
	}
	for _, id := range t.entries {
		if err := t.node.withdraw(ctx, id); err != nil {
			return err
		}
	}
	return nil
}

// travelOnCleanList searches a person's face alone, a namesake who has the next person's face, and the person with each fault.
func (t *trial) travelOnCleanList(ctx context.Context, i int) error {
	p := t.persons[i]
	lead, err := t.node.search(ctx, papers{}, p.live.image)
	if err != nil {
		return err
	}
	t.note("clean travellers' photos called poor", slices.ContainsFunc(lead.Cues, func(c client.Cue) bool { return c.Advice.En != "" }))
	t.note("found by a clean face alone", t.findCandidate(lead, i) != nil)
	t.note("somebody else found by that face", slices.ContainsFunc(lead.Candidates, func(c client.Candidate) bool {
		return c.EntryId != t.entries[i]
	}))

	if lead, err = t.node.search(ctx, p.papers, t.persons[(i+1)%len(t.persons)].live.image); err != nil {
		return err
	}
	t.note("namesakes set apart by two clean photos", t.findCandidate(lead, i) == nil)

	if err := t.noteLoss(ctx, "lost, both photos clean", i, p.live.image); err != nil {
		return err
	}
	for _, fault := range conditions.Faults {
		if err := t.noteLoss(ctx, fmt.Sprintf("lost, %s on the traveller's photo", fault), i, p.live.spoilt[fault]); err != nil {
			return err
		}
	}
	return nil
}

// noteLoss searches a person with his own papers and a photo. He is lost if he is let go, or is said to have another face.
func (t *trial) noteLoss(ctx context.Context, row string, i int, image []byte) error {
	lead, err := t.node.search(ctx, t.persons[i].papers, image)
	if c := t.findCandidate(lead, i); c != nil {
		t.note(row, slices.Contains(c.ContradictedBy, client.EvidenceKindFace))
	} else {
		t.note(row, lead.Outcome == client.LeadOutcomeNone || lead.Outcome == client.LeadOutcomeRefer)
	}
	return err
}

func (t *trial) findCandidate(lead client.Lead, i int) *client.Candidate {
	at := slices.IndexFunc(lead.Candidates, func(c client.Candidate) bool { return c.EntryId == t.entries[i] })
	if at < 0 {
		return nil
	}
	return &lead.Candidates[at]
}
