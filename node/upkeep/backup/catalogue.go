package backup

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// The routes by which members show each other their backups, so that the office may ask any of them.
const (
	pathList  = "/v1/backups/list"
	pathPiece = "/v1/backups/piece"
	// pieceSize leaves room for the encoding within transport.MaxReply.
	pieceSize = transport.MaxReply / 2
	// listTimeout bounds the wait for a place that does not answer, and pieceTimeout that for one piece on a slow link.
	listTimeout  = 8 * time.Second
	pieceTimeout = 2 * time.Minute
)

// Place is a member's folder, or the destination, with the backups that lie there now.
type Place struct {
	// Node is the member's name, and "" for the destination.
	Node  string
	Files []File
	// Err says why the files are unknown.
	Err error
	// Open begins to read one of the files.
	Open func(ctx context.Context, name string) io.ReadCloser
}

type pieceRequest struct {
	Name   string `cbor:"1,keyasint"`
	Offset int64  `cbor:"2,keyasint"`
}

// Register adds the routes for other members.
func (s *Service) Register() {
	transport.Handle(s.cfg.Node.MemberRoutes, pathList, func(ctx context.Context, _ struct{}) ([]File, error) { return s.listOwn(ctx) })
	transport.Handle(s.cfg.Node.MemberRoutes, pathPiece, s.readPiece)
}

// ListPlaces asks all places at once. This node comes first, then the destination, then the other members.
func (s *Service) ListPlaces(ctx context.Context) ([]*Place, error) {
	state, err := s.ReadState()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	var places []*Place
	var asking sync.WaitGroup
	ask := func(p *Place, list func(context.Context) ([]File, error)) {
		places = append(places, p)
		asking.Go(func() { p.Files, p.Err = list(ctx) })
	}
	ask(&Place{Node: s.cfg.Node.Identity.Name, Open: s.describeFolder().Open}, s.listOwn)
	settings := s.Settings().Backup
	if d, err := ParseDestination(settings.To, string(settings.Secret)); err == nil {
		ask(&Place{Open: d.Open}, func(ctx context.Context) ([]File, error) { return listWithPrefixes(ctx, d, state.Prefixes) })
	}
	for _, m := range s.cfg.Node.Directory.Others() {
		open := func(ctx context.Context, name string) io.ReadCloser { return s.openAtMember(ctx, m.ID, name) }
		ask(&Place{Node: m.Name, Open: open}, func(ctx context.Context) (files []File, _ error) {
			err := transport.Post(ctx, s.cfg.Node.Net.Client(), m.ID, pathList, struct{}{}, &files)
			return files, err
		})
	}
	asking.Wait()
	return places, nil
}

// Find returns the first place that has a backup. The error is watchlist.ErrNotFound if none does.
func (s *Service) Find(ctx context.Context, name string) (*Place, File, error) {
	places, err := s.ListPlaces(ctx)
	if err != nil {
		return nil, File{}, err
	}
	for _, p := range places {
		if at := slices.IndexFunc(p.Files, func(f File) bool { return f.Name == name }); at >= 0 {
			return p, p.Files[at], nil
		}
	}
	return nil, File{}, watchlist.ErrNotFound
}

func (s *Service) describeFolder() (d Destination) {
	d.Path, d.Timeout = s.Folder, time.Minute
	return d
}

func (s *Service) listOwn(ctx context.Context) ([]File, error) {
	state, err := s.ReadState()
	if err != nil {
		return nil, err
	}
	files, err := listWithPrefixes(ctx, s.describeFolder(), s.listLocalPrefixes(&state))
	return files, wait.Ignore(err, fs.ErrNotExist)
}

func listWithPrefixes(ctx context.Context, d Destination, prefixes []string) ([]File, error) {
	files, err := d.List(ctx)
	return slices.DeleteFunc(files, func(f File) bool { return !slices.Contains(prefixes, f.Prefix()) }), err
}

// readPiece returns no bytes at the end of the file.
func (s *Service) readPiece(_ context.Context, req pieceRequest) ([]byte, error) {
	if !strings.HasSuffix(req.Name, ".vigie") {
		return nil, watchlist.ErrNotFound
	}
	f, err := os.OpenInRoot(s.Folder, req.Name)
	if err != nil {
		return nil, err
	}
	piece, err := io.ReadAll(io.NewSectionReader(f, req.Offset, pieceSize))
	return piece, errors.Join(err, f.Close())
}

func (s *Service) openAtMember(ctx context.Context, member watchlist.NodeID, name string) io.ReadCloser {
	r, w := io.Pipe()
	copyPiece := func(offset int64) (int, error) {
		ctx, cancel := context.WithTimeout(ctx, pieceTimeout)
		defer cancel()
		var piece []byte
		if err := transport.Post(ctx, s.cfg.Node.Net.Client(), member, pathPiece, pieceRequest{name, offset}, &piece); err != nil {
			return 0, err
		}
		return w.Write(piece)
	}
	go func() {
		for offset := int64(0); ; offset += pieceSize {
			if n, err := copyPiece(offset); err != nil || n < pieceSize {
				w.CloseWithError(err)
				return
			}
		}
	}()
	return r
}
