package demo

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/models"
	"vigie/node/search"
	"vigie/watchlist"
)

// findPortraits reads the stock portraits, or those of --faces, if the program has a face engine.
func (d *demo) findPortraits() (err error) {
	d.modelsDir, err = search.ModelsDir("")
	switch {
	case errors.Is(err, search.ErrNotBuilt):
		d.say("WITHOUT FACES: this vigie was built without the face engine (tag nodlib). `make demo` builds one with it.")
		return nil
	case err != nil && d.flags.faces == "":
		d.say("WITHOUT FACES: the face models are missing or damaged. `make models` fetches them, and `make install` installs them.")
		return nil
	case err != nil:
		return err
	case d.flags.faces != "":
		d.cast.guests, err = readGuests(d.flags.faces)
	default:
		d.say("The portraits are stock photos of people who have nothing to do with any list.")
		err = d.cast.readStockPortraits()
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("no portraits: %w", err),
			"`make install` installs some, and `make demo-faces` does for a checkout; or give your own: --faces DIR, one folder per person.")
	}
	return nil
}

func (c *cast) readStockPortraits() (err error) {
	dir := filepath.Join("var", "demo-faces")
	if _, err := os.Stat(dir); err != nil { // This is not a checkout.
		dir = filepath.Join(models.ShareDir(), "demo-faces")
	}
	for i, photo := range []*[]byte{&c.byName.portrait, &c.byFace.portrait, &c.byPassport.portrait, &c.stranger} {
		if *photo, err = cli.ReadPhoto(filepath.Join(dir, fmt.Sprintf("profile-picture-%d.jpg", i+1))); err != nil {
			return err
		}
	}
	return nil
}

// firstGuestCase keeps the guests' case references apart from the cast's.
const firstGuestCase = 100_000

// readGuests reads a folder that holds a subfolder or a single photo for each person, named after the person.
func readGuests(dir string) ([]*person, error) {
	items, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var guests []*person
	for _, item := range items {
		p, name := &person{}, item.Name()
		switch path := filepath.Join(dir, name); {
		case item.IsDir():
			err = p.readFolder(path)
		case isPhoto(name):
			name = strings.TrimSuffix(name, filepath.Ext(name))
			p.portrait, err = cli.ReadPhoto(path)
		}
		if err != nil {
			return nil, err
		}
		if p.portrait != nil {
			p.entry = SpecimenPerson(firstGuestCase+len(guests), name, time.Now())
			p.entry.Action = watchlist.ActionInquiryCheck // An officer would not see a discreet check.
			guests = append(guests, p)
		}
	}
	if len(guests) == 0 {
		return nil, fmt.Errorf("%s holds no photos", dir)
	}
	return guests, nil
}

// readFolder reads the first two photos of a person's folder.
func (p *person) readFolder(dir string) error {
	items, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, item := range items {
		if item.IsDir() || !isPhoto(item.Name()) {
			continue
		}
		photo, err := cli.ReadPhoto(filepath.Join(dir, item.Name()))
		if err != nil {
			return err
		}
		if p.portrait != nil {
			p.second = photo
			return nil
		}
		p.portrait = photo
	}
	return nil
}

// isPhoto reports whether a file's name is that of a JPEG, PNG or WebP image.
func isPhoto(name string) bool {
	return slices.Contains([]string{".jpg", ".jpeg", ".png", ".webp"}, strings.ToLower(filepath.Ext(name)))
}
