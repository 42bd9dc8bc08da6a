package list

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"net/http"
	"slices"

	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// batchLoop sends the lines of an import, of entries or of documents, in requests that fit a node's limits.
type batchLoop[L any] struct {
	// maxLines is the most lines of a request, and parallel the most requests at once.
	maxLines, parallel int
	// load returns the i-th line and the bytes of its photos, or nil if the line need not be sent.
	load func(ctx context.Context, i int) (line *L, size int, err error)
	post func(ctx context.Context, lines []L) (*http.Response, error)
	// record notes what became of the lines of a request, and returns those to send again.
	record func(sent []L, report *client.ImportReport) (again []L, err error)
}

// run sends count lines, and shows its progress.
func (b batchLoop[L]) run(ctx context.Context, env *cli.Env, count int) error {
	bar := env.Progress(count, "sending lines")
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(b.parallel)
	var open []L
	size := 0
	flush := func() {
		lines := open
		open, size = nil, 0
		g.Go(func() error {
			err := b.send(ctx, lines)
			bar.Add(len(lines))
			return err
		})
	}
	// A request's error comes first: it is why the other requests were interrupted.
	for i := range count {
		if ctx.Err() != nil {
			return cmp.Or(g.Wait(), errors.New("interrupted"))
		}
		line, bytes, err := b.load(ctx, i)
		switch {
		case err != nil:
			return cmp.Or(g.Wait(), err)
		case line == nil:
			bar.Skip(1)
			continue
		case len(open) == b.maxLines || size+bytes > chunkPhotos:
			flush()
		}
		open, size = append(open, *line), size+bytes
	}
	flush()
	return g.Wait()
}

// send posts lines until each is written or refused.
func (b batchLoop[L]) send(ctx context.Context, lines []L) error {
	for len(lines) > 0 {
		report, err := cli.Retry[client.ImportReport](ctx, func() (*http.Response, error) { return b.post(ctx, lines) })
		if err != nil {
			return err
		}
		if lines, err = b.record(lines, report); err != nil {
			return err
		}
	}
	return nil
}

// isUnknownField reports whether a node has refused a request for a field that its release does not know.
func isUnknownField(err error) bool {
	problem, ok := errors.AsType[*cli.ProblemError](err)
	return ok && slices.ContainsFunc(problem.Errors, func(f client.FieldProblem) bool { return f.Code == "unknown_field" })
}

// formatID returns the id of a line's record: the first bytes of sum, marked as a UUID of version 7.
func formatID(origin string, sum [sha256.Size]byte) string {
	u := uuid.UUID(sum[:16])
	u[6], u[8] = u[6]&0x0f|0x70, u[8]&0x3f|0x80
	return string(watchlist.NewEntryID(watchlist.Country(origin), u.String()))
}
