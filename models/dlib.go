package models

import (
	"compress/bzip2"
	"errors"
	"io"
	"path/filepath"
)

// DlibURL is the address of the folder in which dlib's author publishes the files of the manifest, packed with bzip2.
const DlibURL = "https://raw.githubusercontent.com/davisking/dlib-models/fd81b6308a6a73d4ce08859eb2f4b628a21e27a2/"

// InstallDlib reads the files of the manifest from a source, packed or not, checks them, and writes them into dir. Files that are
// right already are left alone.
func InstallDlib(from Source, dir string) error {
	for _, f := range Manifest() {
		if verifyFile(f, filepath.Join(dir, f.Name)) == nil {
			continue
		}
		if err := installFromSource(f, from.openPackedOrPlain, dir); err != nil {
			return err
		}
	}
	return nil
}

// openPackedOrPlain unpacks NAME.bz2, or else opens NAME.
func (from Source) openPackedOrPlain(name string) (io.ReadCloser, string, error) {
	packed, place, packedErr := from(name + ".bz2")
	if packedErr == nil {
		return unpackedFile{bzip2.NewReader(packed), packed}, place, nil
	}
	plain, place, err := from(name)
	if err != nil {
		return nil, place, errors.Join(packedErr, err)
	}
	return plain, place, nil
}

type unpackedFile struct {
	io.Reader
	io.Closer
}
