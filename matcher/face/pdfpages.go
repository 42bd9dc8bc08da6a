package face

import (
	"context"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// choosePage returns the header of the one page that shows what is sought, if the file is a PDF of several pages with
// pictures. It returns that of the first page if none does, and refuses the file if several do: any choice might be the
// wrong person.
func choosePage(head header, sought string, shows func(header) (bool, error)) (header, error) {
	if len(head.pages) < 2 {
		return head, nil
	}
	var chosen []int
	for n := range head.pages {
		found, err := shows(head.turnTo(n))
		if err != nil {
			return head, err
		}
		if found {
			chosen = append(chosen, n)
		}
		if len(chosen) > 1 {
			return head, refuse(watchlist.FaceUnsupported, nil, "Several pages of the PDF show %s: send the right page alone.", sought)
		}
	}
	return head.turnTo(append(chosen, 0)[0]), nil
}

// turnTo returns the header of the n-th page with pictures.
func (h header) turnTo(n int) header {
	h.page, h.width, h.height, h.pages = n, h.pages[n].X, h.pages[n].Y, nil
	return h
}

// chooseFacePage is choosePage for a face, in any direction.
func (e *Engine) chooseFacePage(ctx context.Context, worker encoder, head header, file []byte) (header, error) {
	return choosePage(head, "a face", func(page header) (shows bool, err error) {
		j := job{engine: e, head: page}
		if j.source, err = open(ctx, page, file); err != nil {
			return false, refuseSource(ctx, err)
		}
		if shows, err = j.seesFace(ctx, worker); err != nil || shows || !j.usesYuNet() {
			return shows, err
		}
		j.hogOnly = true
		return j.seesFace(ctx, worker)
	})
}

func (j *job) seesFace(ctx context.Context, worker encoder) (bool, error) {
	found, seen, _, err := j.search(ctx, worker)
	if err != nil || len(found) > 0 {
		return true, err
	}
	turn, err := j.findTurn(worker, seen, found)
	return turn != noTurn, err
}

// readChosenPage is readPage on the one page that has a machine-readable zone.
func readChosenPage(ctx context.Context, head header, file []byte) (page, error) {
	head, err := choosePage(head, "a machine-readable zone", func(h header) (bool, error) {
		_, err := readPage(ctx, h, file)
		if refusal, ok := errors.AsType[*watchlist.FaceError](err); ok && refusal.Code == mrz.CodeNotFound {
			return false, nil
		}
		return true, err
	})
	if err != nil {
		return page{}, err
	}
	return readPage(ctx, head, file)
}
