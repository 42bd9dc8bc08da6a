package list

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"filippo.io/age"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/sheet"
)

// isPipe reports whether an input has no place of its own, beside which other files could stand.
func isPipe(path string) bool {
	info, err := os.Stat(path)
	isStream := err == nil && !info.Mode().IsRegular() && !info.IsDir()
	return isStream || path == "-" || path == "/dev/stdin" || strings.HasPrefix(path, "/dev/fd/") || strings.HasPrefix(path, "/proc/")
}

// fileName returns the name of the input, or "" for a pipe.
func (im *importRun) fileName() string {
	if isPipe(im.path) {
		return ""
	}
	return filepath.Base(im.path)
}

// nameBatch returns the label of the import.
func (im *importRun) nameBatch() string {
	return cmp.Or(im.flags.label, im.fileName(), "standard input")
}

// readListFile reads a list into memory, or the standard input for "-", and refuses one that is too large.
func readListFile(env *cli.Env, path string) ([]byte, error) {
	input := env.In
	if path != "-" {
		file, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		defer file.Close()
		input = file
	}
	content, err := io.ReadAll(io.LimitReader(input, sheet.MaxFileBytes+1))
	if len(content) > sheet.MaxFileBytes {
		return nil, explainTooLarge(path)
	}
	return content, err
}

// openInput reads the list. An encrypted file is decrypted in memory, and an export with photos is its own source of photos.
func (im *importRun) openInput() error {
	if isPipe(im.path) {
		content, err := readListFile(im.env, im.path)
		if err != nil {
			return err
		}
		return im.unpackInput(bytes.NewReader(content), int64(len(content)), io.NopCloser(nil))
	}
	file, err := os.Open(im.path)
	if err != nil {
		return err
	}
	info, err := file.Stat()
	if err == nil {
		err = im.unpackInput(file, info.Size(), file)
	}
	if im.photos.closer != file {
		file.Close()
	}
	return err
}

// unpackInput takes the list out of a file. If the file has photos too, it stays open until closer is called.
func (im *importRun) unpackInput(file io.ReaderAt, size int64, closer io.Closer) error {
	content, size, err := im.decrypt(file, size)
	if err != nil {
		return err
	}
	switch archive, err := exportfile.OpenArchive(content, size); {
	case err != nil:
		return fmt.Errorf("%s: %w", im.path, err)
	case archive != nil && im.flags.photos != "":
		return cli.Usagef("--photos: %s brings its own photos; leave the flag out, or unpack the archive first", im.path)
	case archive != nil:
		im.input, im.photos = archive.List, indexPhotoArchive(archive.Files, closer)
		return nil
	case size > sheet.MaxFileBytes:
		return explainTooLarge(im.path)
	}
	im.input, err = io.ReadAll(io.NewSectionReader(content, 0, size))
	return err
}

// decrypt returns the plain content of a file and its size, whether it is encrypted or not.
func (im *importRun) decrypt(file io.ReaderAt, size int64) (io.ReaderAt, int64, error) {
	start := make([]byte, len(exportfile.EncryptedPrefix))
	if _, err := file.ReadAt(start, 0); err != nil || string(start) != exportfile.EncryptedPrefix {
		return file, size, nil
	}
	if im.flags.identity == "" {
		return nil, 0, cli.Usagef("%s is encrypted: give the private key, as in 'vigie import file --identity KEY-FILE'", im.path)
	}
	keys, err := cli.ReadIdentities(im.flags.identity)
	if err != nil {
		return nil, 0, err
	}
	content, size, err := age.DecryptReaderAt(file, size, keys...)
	if err != nil {
		return nil, 0, hint.Wrap(fmt.Errorf("decrypt %s: %w", im.path, err), "It is for another key, or was cut off or changed on the way.")
	}
	return content, size, nil
}
