package feed

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/feed"
)

// maxRequestBytes is how much of a courier's file goes into one request, unless a single part is longer.
const maxRequestBytes = 4 << 20

func partnerImportCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "import FILE", Short: "Import the list that a partner sent as a file",
		Long: `Imports a file that the partner wrote with 'vigie partner export': its whole list, or the
changes since an earlier file. The file is encrypted for this country and signed by the
partner. Every node verifies it like data from the network, and data that fails changes
nothing. Add the partner first ('vigie partner add').

The file also says how much of this country's feed the partner has verified. If this country
has lost its latest changes, the file can bring them back
('vigie partner export --lost-after').

It is safe to skip a file, or to import one twice. A file that is older than the stored list
is refused. For a partner on release 1.2.0 or older, the error says which file to ask for.`,
		Example: "  vigie partner import /media/usb/MLI-2026-12-18.feed",
		Args:    cli.ExactArgs(1, "one file"),
		RunE: func(cmd *cobra.Command, args []string) error {
			f, err := os.Open(args[0])
			if err != nil {
				return err
			}
			defer f.Close()
			compare := env.WatchAlerts(cmd.Context())
			held, err := sendFeed(cmd.Context(), env, f)
			if err != nil {
				return cli.ExplainInterruption(cmd.Context(), fmt.Errorf("%s: %w", args[0], err),
					"The parts that the node has verified stay. Import the same file again for the rest.")
			}
			out := struct {
				*client.PartnerList
				Alerts *cli.AlertChange `json:"alerts,omitempty"`
			}{held, compare()}
			return env.Emit(out, func(w io.Writer) {
				fmt.Fprintln(w, cli.PartnerListLines([]client.PartnerList{*held}, "")[0])
				out.Alerts.Write(w)
			})
		},
	}
}

// sendFeed sends a courier's file to a node in pieces, and returns the state of the partner's list after the last
// piece.
func sendFeed(ctx context.Context, env *cli.Env, file io.ReadSeeker) (*client.PartnerList, error) {
	country, total, err := scanFeed(file)
	if err != nil {
		return nil, err
	}
	c := env.Client()
	var held *client.PartnerList
	bar := env.ProgressInBytes(total, "importing")
	err = splitFeed(file, func(piece []byte) error {
		held, err = cli.Answer[client.PartnerList](c.ImportPartnerFile(ctx, country, client.PartnerFile{File: piece}))
		bar.Add(len(piece))
		return err
	})
	return held, err
}

// scanFeed reads a whole file, so that damage is found before anything is sent. It returns the country whose feed the
// file holds and the bytes of the pieces to send.
func scanFeed(file io.ReadSeeker) (country string, size int64, err error) {
	r, err := feed.NewContainerReader(file)
	if err != nil {
		return "", 0, hint.Wrap(errors.New("this is no file of 'vigie partner export'"), "Ask the partner for another copy.")
	}
	for {
		t, b, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return "", 0, hint.Wrap(errors.New("the file is damaged or not whole"), "Copy it again, or ask the partner for another one.")
		}
		if t == feed.PartCheckpoint {
			id, _ := feed.CheckpointHead(b)
			country = string(id.Origin())
		}
	}
	if country == "" {
		return "", 0, errors.New("the file does not say whose list it holds")
	}
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return "", 0, err
	}
	err = splitFeed(file, func(piece []byte) error {
		size += int64(len(piece))
		return nil
	})
	if err == nil {
		_, err = file.Seek(0, io.SeekStart)
	}
	return country, size, err
}

// isAboutOwnFeed reports whether a part concerns the importing country's own feed.
func isAboutOwnFeed(t feed.PartType) bool { return t == feed.PartVerified || t == feed.PartHeld }

// splitFeed cuts a courier's file into containers of about maxRequestBytes. Each container repeats the table for its
// buckets and the key for its backfill parts, and a frame stays with its proof.
func splitFeed(file io.Reader, send func(piece []byte) error) error {
	r, err := feed.NewContainerReader(file)
	if err != nil {
		return err
	}
	var (
		buf        bytes.Buffer
		w          *feed.ContainerWriter
		table, key []byte
		keyed      bool // the open piece has the key
	)
	begin := func(t feed.PartType) (err error) {
		buf.Reset()
		keyed = isAboutOwnFeed(t)
		if w, err = feed.NewContainerWriter(&buf); err == nil && t == feed.PartBucket {
			err = w.Add(feed.PartTable, table)
		} else if err == nil && keyed {
			err = w.Add(feed.PartKey, key)
		}
		return err
	}
	end := func() error {
		if err := w.Close(); err != nil {
			return err
		}
		w = nil
		return send(bytes.Clone(buf.Bytes()))
	}
	for {
		t, b, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		switch t {
		case feed.PartTable:
			table = b
		case feed.PartKey:
			key = b
		}
		full := t != feed.PartFrameProof && t >= feed.PartFrame && buf.Len()+len(b) > maxRequestBytes
		if w != nil && (full || isAboutOwnFeed(t) && !keyed) {
			if err := end(); err != nil {
				return err
			}
		}
		if w == nil {
			if err := begin(t); err != nil {
				return err
			}
		}
		if err := w.Add(t, b); err != nil {
			return err
		}
		keyed = keyed || t == feed.PartKey
	}
	if w == nil {
		return nil
	}
	return end()
}
