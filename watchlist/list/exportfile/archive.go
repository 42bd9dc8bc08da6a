package exportfile

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/sheet"
)

// listName is the name of the list in an archive, before its extension.
const listName = "vigie-list."

// writeArchive writes the list and then its photos. It keeps the name of every photo in memory, as the directory at the
// end of a ZIP file demands.
func writeArchive(w io.Writer, entries iter.Seq2[*watchlist.Entry, error], opt Options) error {
	type photo struct {
		path string
		blob watchlist.BlobID
	}
	var photos []photo
	archive := zip.NewWriter(w)
	list, err := archive.CreateHeader(&zip.FileHeader{Name: listName + string(opt.Format), Method: zip.Deflate, Modified: opt.Now})
	if err != nil {
		return err
	}
	err = writeList(list, entries, opt, func(e *watchlist.Entry) (paths []string) {
		for _, face := range e.Faces {
			if face.Photo != "" {
				path := fmt.Sprintf("photos/%s-%d.jpg", e.ID, len(paths)+1)
				paths, photos = append(paths, path), append(photos, photo{path, face.Photo})
			}
		}
		return paths
	})
	if err != nil {
		return err
	}
	for _, p := range photos {
		image, err := opt.ReadPhoto(p.blob)
		if err != nil {
			return fmt.Errorf("read %s: %w", p.path, err)
		}
		file, err := archive.CreateHeader(&zip.FileHeader{Name: p.path, Method: zip.Store, Modified: opt.Now})
		if err != nil {
			return err
		}
		if _, err := file.Write(image); err != nil {
			return err
		}
	}
	return archive.Close()
}

// Archive is an export with photos.
type Archive struct {
	// List is the content of the list's file, and Files are all the other files.
	List  []byte
	Files []*zip.File
}

// ErrArchiveDamaged is the error of an archive whose content can't be unpacked.
var ErrArchiveDamaged = errors.New("the archive is damaged: copy or export it again")

// OpenArchive opens an export with photos. It returns nil and no error for any other file.
func OpenArchive(file io.ReaderAt, size int64) (*Archive, error) {
	archive, err := zip.NewReader(file, size)
	if err != nil {
		return nil, nil // it is no ZIP file, so another reader has to say what it is
	}
	at := slices.IndexFunc(archive.File, func(f *zip.File) bool {
		extension, found := strings.CutPrefix(f.Name, listName)
		return found && slices.Contains(Formats(), Format(extension))
	})
	if at < 0 {
		return nil, nil
	}
	list, err := Unpack(archive.File[at], sheet.MaxFileBytes)
	if err != nil {
		return nil, err
	}
	return &Archive{List: list, Files: slices.Delete(archive.File, at, at+1)}, nil
}

// Unpack returns the content of a file of at most room bytes. The error is ErrArchiveDamaged or a sheet.TooLargeError.
func Unpack(f *zip.File, room int) ([]byte, error) {
	if f.UncompressedSize64 > uint64(room) { // archive/zip refuses a file that is larger than it declares
		return nil, sheet.TooLargeError{Detail: fmt.Sprintf(
			"the archive unpacks to more than %d MiB: export the list in parts, by its filters", sheet.MaxFileBytes>>20)}
	}
	r, err := f.Open()
	if err != nil {
		return nil, ErrArchiveDamaged
	}
	defer r.Close()
	content, err := io.ReadAll(r)
	if err != nil {
		return nil, ErrArchiveDamaged
	}
	return content, nil
}

// EncryptedPrefix is how a file that is encrypted with age begins.
const EncryptedPrefix = "age-encryption.org/"
