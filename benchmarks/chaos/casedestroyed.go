package chaos

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Photos are those of a listed person and of the traveller, as JPEG.
type Photos struct{ Listed, Traveller []byte }

// findIn checks that a court file holds both photos, if there are any. The listed one is stored as a crop.
func (p Photos) findIn(archive []byte) error {
	if p.Listed == nil {
		return nil
	}
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	if listed, _ := fs.Glob(files, "photos/*.jpg"); len(listed) == 0 {
		return errors.New("it lacks the listed photo")
	}
	names, _ := fs.Glob(files, "traveller/*") // The pattern is valid.
	for _, name := range names {
		if photo, err := fs.ReadFile(files, name); err != nil || bytes.Equal(photo, p.Traveller) {
			return err
		}
	}
	return errors.New("it lacks the traveller's photo")
}

// DestroyVoterWithCases plays an arrest, destroys the voter that took the referral, and checks the court file from another voter.
// The voters need their face engines, and there is no post.
func DestroyVoterWithCases(ctx context.Context, opt CaseOptions, photos Photos) (CaseReport, error) {
	c := &Country{opt: opt, voters: newSide(atVoters, "Dakar", opt.Home)}
	if err := c.hireStaff(ctx, c.voters); err != nil {
		return CaseReport{}, err
	}
	t := c.newTrial("voter_destroyed", c.voters)
	t.photos = photos
	s := t.refer(ctx, t.here, t.here.officer, t.listPerson(ctx, 1))
	victim := t.here.at % opt.Home.Len()
	t.arrestReferred(ctx, s, t.here)

	// A voter is in contact once it has handed on its audit log and the traveller. Nothing can save what it takes with it before.
	survivor := (victim + 1) % opt.Home.Len()
	t.repeat(ctx, t.here, func(*site) error {
		if copies, _ := filepath.Glob(filepath.Join(opt.Home.Dir(survivor), "data/referrals/*.hit")); len(copies) == 0 {
			return errors.New("the traveller is on no other voter")
		}
		return nil
	})
	if t.err != nil {
		return CaseReport{}, t.err
	}
	opt.Home.Kill9(victim)
	if err := os.RemoveAll(filepath.Join(opt.Home.Dir(victim), "data")); err != nil {
		return CaseReport{}, err
	}
	t.centre.at = survivor
	report := CaseReport{CourtFiles: 1}
	k := &checker{trial: t}
	if !t.repeat(ctx, t.here, func(*site) error { return k.verifyCourtFile(ctx, s.records[0]) }) {
		report.Findings.add(string(courtFileBad), 1)
		return report, fmt.Errorf("the court file of a destroyed voter's hit: %w", t.err)
	}
	return report, nil
}
