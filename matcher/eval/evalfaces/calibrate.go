package evalfaces

import (
	"context"
	"fmt"

	"vigie/internal/wrap"
	"vigie/models"
	"vigie/models/calibrate"
)

// Calibrate extracts the folder and fits a calibration from it, without pairs
// that are excluded or known to be one person; an empty anchor
// takes calibrate.DefaultAnchor where the folder has that group. The caller
// writes the file with c.Data().Write. The same folder, models and kind of
// machine give the same bytes; the hash of the folder is recorded in it. parts divide
// composite templates (calibrate.PartsFor), none those of one encoder.
func Calibrate(ctx context.Context, dir, anchor string, engine Engine, parts []calibrate.Part, o Options) (*models.Calibration, *Set, error) {
	if err := CheckCohort(dir, anchor); err != nil {
		return nil, nil, err
	}
	set, err := Load(ctx, dir, engine, o)
	if err != nil {
		return nil, nil, err
	}
	if shipped, err := models.BuiltinCalibration(set.Model); err == nil { // else nothing says which photos to look at
		if err := set.findDoubles(ctx, engine, shipped, o); err != nil {
			return nil, nil, fmt.Errorf("look for photos under two labels: %w", err)
		}
	}
	if len(set.Groups) == 1 {
		set.Groups[0].Name = models.Ungrouped
	}
	c, err := calibrate.Fit(calibrate.Input{
		Model: set.Model, Parts: parts, Groups: set.Templates(), Excluded: set.Corrected(), InputSHA256: set.InputSHA256,
	}, calibrate.Options{Anchor: anchor})
	if err != nil {
		return nil, set, err
	}
	return c, set, nil
}

// CheckCohort refuses a folder by its labels alone, before minutes go into its photos.
func CheckCohort(dir, anchor string) error {
	l, err := listPhotos(dir)
	if err != nil {
		return fmt.Errorf("face folder: %w", err)
	}
	var groups []calibrate.Count
	last, same := "", 0         // the person, and how many photos of his came before
	for _, f := range l.files { // by group and person
		if len(groups) == 0 || groups[len(groups)-1].Group != f.group {
			groups, last = append(groups, calibrate.Count{Group: f.group}), ""
		}
		g := &groups[len(groups)-1]
		if f.person != last {
			last, same = f.person, 0
			g.Persons++
		}
		if same == 1 {
			g.Several++
		}
		g.Mated, g.Impostor = g.Mated+same, g.Impostor+f.number-1-same
		same++
	}
	if len(groups) == 1 {
		groups[0].Group = models.Ungrouped
	}
	return wrap.Error((calibrate.Options{Anchor: anchor}).Balanced(groups), "calibrate")
}
