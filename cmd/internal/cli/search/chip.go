package search

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/mrz"
)

func matchChipCmd(env *cli.Env, f *probeFlags) *cobra.Command {
	var live []string
	var dg1, dg2 string
	cmd := &cobra.Command{
		Use: "chip FILE…", Short: "Search with the MRZ and the portrait from a document's chip",
		Long: `Takes the files DG1 (the machine-readable zone, or MRZ) and DG2 (the portrait) as a desk
reader saves them, or the folder that contains them. The files are recognised by their
content, and the chip's other files are ignored. The chip's signature is not verified: its
data does not prove that the document is genuine.`,
		Example: "  vigie match chip DG1.bin DG2.bin --photo traveller.jpg --purpose border_check --reason 'primary inspection'",
		RunE: func(cmd *cobra.Command, args []string) error {
			req, err := f.request()
			if err != nil {
				return err
			}
			files, err := readChipFiles(args, map[string]string{"DG1": dg1, "DG2": dg2})
			if err != nil {
				return err
			}
			photos, err := readLivePhotos(cmd.Context(), env, live)
			if err != nil {
				return err
			}
			req.Chip = client.ChipInput{Dg1: files["DG1"], Dg2: files["DG2"], AcceptErrors: f.acceptErrors}
			if len(photos) > 0 && len(req.Chip.Dg2) > 0 {
				// The probe part of a form is too small for some DG2 files, so the portrait travels as a photo.
				portrait, err := mrz.ReadDG2(req.Chip.Dg2)
				if err != nil {
					return fmt.Errorf("DG2: %w", err)
				}
				req.Chip.Dg2, photos = nil, append(photos, client.Picture{Source: client.PhotoInputSourceDocument, Bytes: portrait})
			}
			notice, _ := mrz.Advice(mrz.AdviceChipUnverified)
			env.Note("%s", env.Language().Say(notice))
			return runMatch(cmd.Context(), env, req, photos)
		},
	}
	cmd.Flags().StringVar(&dg1, "dg1", "", "the file of DG1, in place of an argument")
	cmd.Flags().StringVar(&dg2, "dg2", "", "the file of DG2, in place of an argument")
	addLivePhotoFlag(cmd, &live)
	cmd.Flags().BoolVar(&f.acceptErrors, "accept-errors", false, "search although check digits are wrong")
	return cmd
}

// chipFiles holds the files of one chip by the name of their data group.
type chipFiles map[string][]byte

// readChipFiles reads files and folders, and the files that flags give for a data group.
func readChipFiles(paths []string, byFlag map[string]string) (chipFiles, error) {
	files := chipFiles{}
	for group, path := range byFlag {
		if path == "" {
			continue
		}
		var err error
		if files[group], err = readChipFile(path); err != nil {
			return nil, err
		} else if len(files[group]) == 0 {
			return nil, fmt.Errorf("%s is empty: read the chip again", path)
		}
	}
	for _, path := range paths {
		if err := files.addPath(path); err != nil {
			return nil, err
		}
	}
	if len(files) == 0 {
		return nil, cli.Usagef("neither DG1 nor DG2 is given: name their files, or the folder in which the reader saved them")
	}
	return files, nil
}

// addPath adds a file, or the files in a folder. A file that is named must come from a chip.
func (files chipFiles) addPath(path string) error {
	entries, err := os.ReadDir(path)
	if err != nil {
		return files.addFile(path, true)
	}
	for _, entry := range entries {
		if !entry.Type().IsRegular() {
			continue
		}
		if err := files.addFile(filepath.Join(path, entry.Name()), false); err != nil {
			return err
		}
	}
	return nil
}

func (files chipFiles) addFile(path string, named bool) error {
	content, err := readChipFile(path)
	if err != nil {
		return err
	}
	switch group := mrz.IdentifyChipFile(content); {
	case group == "" && named:
		return hint.Wrap(errors.New(path+" is no data group of a chip"), "Give DG1 and DG2 in binary, as the reader saved them.")
	case files[group] != nil:
		return hint.Wrap(fmt.Errorf("%s is a second %s", path, group), "Name the files of one document.")
	case group == "DG1" || group == "DG2":
		files[group] = content
	}
	return nil
}

// readChipFile reads no more of a file than shows that it is too large for a data group.
func readChipFile(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, mrz.MaxChipBytes+1))
}
