package demo

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/internal/cli"
	"vigie/internal/importer"
	"vigie/internal/specimen"
	"vigie/watchlist"
)

// portrait is one person whose face is enrolled.
type portrait struct {
	name   string
	photo  []byte
	second []byte // second is another photo of the same person, or nil.
	entry  string // entry is the entry's id, once the portrait is enrolled.
}

// readPortraits reads a folder that holds one subfolder per person, named after the person, or single photos of
// different people. A single photo is named after its file if own is true, and otherwise gets a fictional name.
func readPortraits(dir string, own bool) ([]portrait, error) {
	items, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var out []portrait
	for _, it := range items {
		path := filepath.Join(dir, it.Name())
		var p portrait
		switch {
		case it.IsDir():
			if p, err = readPerson(path); err != nil {
				return nil, err
			}
			p.name = it.Name()
		case isPhoto(it.Name()):
			if p.photo, err = cli.ReadPhoto(path); err != nil {
				return nil, err
			}
			if p.name = specimen.PersonName(len(out)); own {
				p.name = strings.TrimSuffix(it.Name(), filepath.Ext(it.Name()))
			}
		}
		if p.photo != nil {
			out = append(out, p)
		}
	}
	if len(out) == 0 {
		return nil, fmt.Errorf("%s holds no photos", dir)
	}
	return out, nil
}

func readPerson(dir string) (p portrait, err error) {
	items, err := os.ReadDir(dir)
	if err != nil {
		return p, err
	}
	for _, it := range items {
		if it.IsDir() || !isPhoto(it.Name()) {
			continue
		}
		b, err := cli.ReadPhoto(filepath.Join(dir, it.Name()))
		if err != nil {
			return p, err
		}
		if p.photo != nil {
			p.second = b
			return p, nil
		}
		p.photo = b
	}
	return p, nil
}

// enrol writes an entry with a photo for each portrait. A portrait that the face gate refuses is reported and left
// out.
func (d *demo) enrol(ctx context.Context) error {
	var kept []portrait
	for i, pt := range d.portraits {
		e := specimen.Person(demoEntries+i, pt.name, time.Now())
		e.Action = watchlist.ActionInquiryCheck // The console's officer would not see a discreet check.
		in := importer.EntryInput(&e)
		in.Faces = []client.FaceInput{{Photo: client.PhotoInput{Image: pt.photo}}}
		w, err := cli.Answer[client.EntryWritten](d.admin[0].CreateEntry(ctx,
			&client.CreateEntryParams{IdempotencyKey: fmt.Sprintf("demo-face-%d", i)}, in))
		if c := cli.ProblemCode(err); strings.HasPrefix(c, "no_face") || strings.HasPrefix(c, "face_") || c == "multiple_faces" {
			d.say("   portrait %d was refused by the face gate: %s", i+1, c)
			continue
		} else if err != nil {
			return fmt.Errorf("enrol portrait %d: %w", i+1, err)
		}
		pt.entry, d.lastIndex = w.Id, w.Index
		kept = append(kept, pt)
	}
	if len(d.portraits) > 0 {
		d.say("   %d of %d portraits enrolled: template in the log, photo beside it", len(kept), len(d.portraits))
		if d.flags.faces == "" {
			d.say("   The portraits are stock photos from Themesberg's Volt dashboard (MIT), under made-up names.\n" +
				"   The people shown have nothing to do with this list or with any other.")
		}
		d.expect(len(kept) > 0, "no portrait could be enrolled")
	}
	d.portraits = kept
	return nil
}

// searchPhoto searches for an enrolled person, with a second photo if anybody has one.
func (d *demo) searchPhoto(ctx context.Context) error {
	if len(d.portraits) == 0 {
		return nil
	}
	pt := d.portraits[max(0, slices.IndexFunc(d.portraits, func(p portrait) bool { return p.second != nil }))]
	probe := pt.second
	d.title("A photo, on %s", d.cluster.Name(0))
	if probe == nil {
		var err error
		if probe, err = specimen.Probe(pt.photo); err != nil {
			return err
		}
		d.say("   The probe is a TRANSFORMED COPY of the enrolled portrait, made in memory:\n   %s.\n"+
			"   It shows the machinery at work, not how well people are recognised.", specimen.Transformation)
	} else {
		d.say("   The probe is another photo of %s than the enrolled one.", cli.Printable(pt.name))
	}
	req := client.MatchRequest{Purpose: "test", Reason: "demonstration of vigie", Limit: 3}
	return d.search(ctx, 0, req, []client.Picture{{Bytes: probe}}, pt.entry)
}

// isPhoto reports whether a file's name is that of a JPEG, PNG or WebP image.
func isPhoto(name string) bool {
	return slices.Contains([]string{".jpg", ".jpeg", ".png", ".webp"}, strings.ToLower(filepath.Ext(name)))
}
