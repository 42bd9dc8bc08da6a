package evalfaces

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"vigie/models"
)

// photoFile is one photo of a folder. person is the name of the person's folder, with
// the group in front where other groups have it too (separate). number counts the
// photos of its group in the order of persons and names, from 1: errors tell it instead
// of a name.
type photoFile struct {
	group, person, name string
	path                string
	number              int
}

// listing is what a folder holds.
type listing struct {
	files   []photoFile // by group, person and name
	empty   []string    // groups without photos
	ignored ignored
}

// isPhoto tells photos by their name; the gate judges their bytes.
func isPhoto(name string) bool {
	switch strings.ToLower(filepath.Ext(name)) {
	case ".jpg", ".jpeg", ".png", ".webp":
		return true
	}
	return false
}

// listPhotos lists DIR/<group>/<person>/<photo> or DIR/<person>/<photo>, and opens every photo once, so
// that a long run does not find an unreadable one at its end. Symbolic links are
// followed; the depth is fixed, so that a circle ends. Names that begin with a dot
// don't count.
func listPhotos(dir string) (listing, error) {
	var l listing
	if countPhotos(dir, 2) > countPhotos(dir, 3) {
		err := l.group(dir, models.Ungrouped)
		return l, err
	}
	groups, err := entries(dir)
	if err != nil {
		return l, fmt.Errorf("read the folder: %w", plain(err))
	}
	for _, group := range groups {
		isDir, err := isFolder(filepath.Join(dir, group))
		if err != nil {
			return l, fmt.Errorf("read group %q: %w", group, err)
		}
		if !isDir {
			if group != excludeFile {
				l.ignored.file(group, inFolder)
			}
			continue
		}
		if strings.ContainsFunc(group, func(c rune) bool { return c == '|' || !unicode.IsPrint(c) }) {
			return l, fmt.Errorf("group %q: the name goes into tables; use printable characters without |", group)
		}
		before := len(l.files)
		if err := l.group(filepath.Join(dir, group), group); err != nil {
			return l, err
		}
		if len(l.files) == before {
			l.empty = append(l.empty, group)
		}
	}
	if len(l.files) == 0 {
		return l, fmt.Errorf("no photo <group>/<person>/<photo>.jpg (or .jpeg, .png, .webp) in the folder; %s", l.ignored.hint())
	}
	separate(l.files)
	return l, nil
}

// countPhotos counts the photos that lie so many levels below dir. What can't be read is left to the listing.
func countPhotos(dir string, depth int) (count int) {
	names, _ := entries(dir)
	for _, name := range names {
		if depth > 1 {
			count += countPhotos(filepath.Join(dir, name), depth-1)
		} else if isPhoto(name) {
			count++
		}
	}
	return count
}

// group adds the photos of the persons' folders in dir.
func (l *listing) group(dir, group string) error {
	persons, err := entries(dir)
	if err != nil {
		return fmt.Errorf("read group %q: %w", group, plain(err))
	}
	number := 0
	for k, person := range persons {
		path := filepath.Join(dir, person)
		isDir, err := isFolder(path)
		if err != nil {
			return fmt.Errorf("group %q, entry %d by name: %w", group, k+1, err)
		}
		if !isDir {
			if person != excludeFile || group != models.Ungrouped {
				l.ignored.file(person, inGroup)
			}
			continue
		}
		photos, err := entries(path)
		if err != nil {
			return fmt.Errorf("group %q, person %d by name: %w", group, k+1, plain(err))
		}
		for _, name := range photos {
			f := photoFile{group: group, person: person, name: name, path: filepath.Join(path, name), number: number + 1}
			isDir, err := isFolder(f.path)
			if err == nil && isDir {
				l.ignored.add(inPerson)
				continue
			}
			if err == nil && !isPhoto(name) {
				l.ignored.file(name, "")
				continue
			}
			if err == nil {
				err = readable(f.path)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", f, err)
			}
			number++
			l.files = append(l.files, f)
		}
	}
	return nil
}

// String says which photo it is without a name of a person or file.
func (f photoFile) String() string {
	return fmt.Sprintf("group %q, photo %d in the order of names", f.group, f.number)
}

// entries gives the names in a folder, sorted.
func entries(dir string) ([]string, error) {
	list, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, e := range list {
		if !strings.HasPrefix(e.Name(), ".") {
			names = append(names, e.Name())
		}
	}
	slices.Sort(names)
	return names, nil
}

// isFolder follows symbolic links.
func isFolder(path string) (bool, error) {
	info, err := os.Stat(path)
	if err != nil {
		return false, plain(err)
	}
	return info.IsDir(), nil
}

func readable(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return plain(err)
	}
	return f.Close()
}

// plain takes the path out of an error of the file system.
func plain(err error) error {
	if p, ok := errors.AsType[*fs.PathError](err); ok {
		return p.Err
	}
	return err
}
