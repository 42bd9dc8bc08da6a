package list

import (
	"fmt"
	"io"
	"os"

	"filippo.io/age"

	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/list/exportfile"
	"vigie/watchlist/sheet"
)

// openInput reads the list. An encrypted file is decrypted in memory, and an export with photos is its own source of photos.
func (im *importRun) openInput() (err error) {
	file, err := os.Open(im.path)
	if err != nil {
		return err
	}
	defer func() {
		if im.photos.closer != file {
			file.Close()
		}
	}()
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() { // a pipe can only be read from start to end
		im.input, err = io.ReadAll(file)
		return err
	}
	content, size, err := im.decrypt(file, info.Size())
	if err != nil {
		return err
	}
	switch archive, err := exportfile.OpenArchive(content, size); {
	case err != nil:
		return fmt.Errorf("%s: %w", im.path, err)
	case archive != nil && im.flags.photos != "":
		return cli.Usagef("--photos: %s brings its own photos; leave the flag out, or unpack the archive first", im.path)
	case archive != nil:
		im.input, im.photos = archive.List, indexPhotoArchive(archive.Files, file)
		return nil
	case size > sheet.MaxFileBytes:
		return explainTooLarge(im.path)
	}
	im.input, err = io.ReadAll(io.NewSectionReader(content, 0, size))
	return err
}

// decrypt returns the plain content of a file and its size, whether it is encrypted or not.
func (im *importRun) decrypt(file *os.File, size int64) (io.ReaderAt, int64, error) {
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
