package upstream

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"vigie/cluster/member/transport"
	"vigie/internal/wrap"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// SendAttachment hands the attachment of a referral to an edge post's home. Without an error the post may erase its copy.
func SendAttachment(ctx context.Context, h *watchlist.Home, a *watchlist.Attachment, opt PullOptions) error {
	_, err := postHome(ctx, h, "attachment", a, opt)
	return err
}

// RecordsMark returns what this edge post's home last said of the post's records, or the zero value.
func (p *Puller) RecordsMark() feedserve.RecordsMark { return *p.records.Load() }

// AskRecords asks an edge post's home for the post's records.
func AskRecords(ctx context.Context, h *watchlist.Home, q feedserve.RecordsQuery, opt PullOptions) (feedserve.RecordsPage, error) {
	return askHome[feedserve.RecordsPage](ctx, h, "records?"+feedserve.ReturnsParameter, "the home's records", q, opt)
}

// ReturnCopies hands one part of an edge post's copies to its restored home. The error may wrap feedserve.ErrRefused.
func (p *Puller) ReturnCopies(ctx context.Context, h *watchlist.Home, part command.PostReturn) error {
	_, err := postHome(ctx, p.preferLinked(*h), "return", part, p.opt)
	if saidWord(err, "bad_request") {
		return errors.Join(feedserve.ErrRefused, err)
	}
	return err
}

// postHome posts a value as CBOR to each address of the home in turn, and returns the first good answer.
func postHome(ctx context.Context, h *watchlist.Home, path string, v any, opt PullOptions) ([]byte, error) {
	body, err := command.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("ask the home: %w", err)
	}
	opt.Idle = defaultIdle
	c, err := homeClient(h, &opt)
	if err != nil {
		return nil, err
	}
	defer c.close()
	errs := []error{errors.New("no address of the home took the request")}
	for range h.Addresses {
		b, err := c.ask(ctx, http.MethodPost, path, body, maxResult)
		if err == nil {
			return b, nil
		}
		if saidWord(err, "return_due") {
			return nil, feedserve.ErrReturnDue
		}
		errs = append(errs, err)
		c.next()
	}
	return nil, errors.Join(errs...)
}

// askHome is postHome for an answer in CBOR, which is called what in an error. A home of a later release may add fields.
func askHome[A any](ctx context.Context, h *watchlist.Home, path, what string, query any, opt PullOptions) (answer A, _ error) {
	b, err := postHome(ctx, h, path, query, opt)
	if err != nil {
		return answer, err
	}
	err = transport.Decode(b, &answer)
	return answer, wrap.Error(err, "read "+what)
}
