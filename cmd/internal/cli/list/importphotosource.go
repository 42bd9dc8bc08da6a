package list

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"vigie/cmd/internal/cli"
	"vigie/watchlist/list/listfile"
)

// photoSource is the folder or zip file that holds a list's photos. The zero value has none.
type photoSource struct {
	index  *listfile.PhotoIndex
	open   func(path string) (io.ReadCloser, error)
	closer io.Closer
}

// openPhotos opens a folder or a zip file, and indexes the photos in it.
func openPhotos(path string) (photoSource, error) {
	st, err := os.Stat(path)
	if err != nil {
		return photoSource{}, fmt.Errorf("open the photo folder: %w", err)
	}
	if !st.IsDir() {
		return openPhotoArchive(path)
	}
	root, err := os.OpenRoot(path)
	if err != nil {
		return photoSource{}, fmt.Errorf("open the photo folder: %w", err)
	}
	var paths []string
	// A folder that can't be read only makes its photos missing, which their lines report.
	_ = fs.WalkDir(root.FS(), ".", func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			paths = append(paths, path)
		}
		return nil
	})
	return photoSource{listfile.NewPhotoIndex(paths), func(path string) (io.ReadCloser, error) { return root.Open(path) }, root}, nil
}

func openPhotoArchive(path string) (photoSource, error) {
	archive, err := zip.OpenReader(path)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is unpacked, so a path can do no harm
		return photoSource{}, cli.Usagef("--photos: %s is no folder and no zip file, or it is damaged", path)
	}
	return indexPhotoArchive(archive.File, archive), nil
}

// indexPhotoArchive makes a source of the files of a zip file, which closer closes.
func indexPhotoArchive(archive []*zip.File, closer io.Closer) photoSource {
	files := map[string]*zip.File{}
	var paths []string
	for _, f := range archive {
		name := f.Name
		if !utf8.ValidString(name) { // Windows writes the names in its code page for MS-DOS
			name, _ = charmap.CodePage850.NewDecoder().String(name)
		}
		files[name], paths = f, append(paths, name)
	}
	return photoSource{listfile.NewPhotoIndex(paths), func(path string) (io.ReadCloser, error) { return files[path].Open() }, closer}
}

// read returns a photo of a record, counted from 0: first its files, then the pictures of the list itself.
func (s photoSource) read(rec *listfile.Record, n int) ([]byte, error) {
	if n >= len(rec.Photos) {
		return rec.Pictures[n-len(rec.Photos)], nil
	}
	f, err := s.open(rec.Photos[n])
	if err != nil {
		return nil, fmt.Errorf("read a photo: %w", err)
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, cli.MaxPhotoBytes+1))
}

// check says why a photo of a record can't be sent, or returns "".
func (s photoSource) check(rec *listfile.Record, n int) string {
	switch b, err := s.read(rec, n); {
	case err != nil:
		return "the photo can't be read: check its permissions, and that the zip file has no password"
	case len(b) == 0:
		return "the photo is empty"
	case len(b) > cli.MaxPhotoBytes:
		return fmt.Sprintf("the photo has more than %d bytes: make it smaller", cli.MaxPhotoBytes)
	}
	return ""
}
