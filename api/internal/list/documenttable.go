package list

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// reportsPerRead is how many reported documents are read at a time.
const reportsPerRead = 1024

// listSorted returns a page of the reported documents in an order. It reads all of them.
func (h *Documents) listSorted(
	ctx context.Context, p *client.ListReportsParams, keep func(*watchlist.ReportedDocument) bool,
) (out client.ReportList, _ error) {
	sought, err := request.ParseSearch(p.XVigieSearch)
	if err != nil {
		return out, err
	}
	var keys []request.SortKey
	for after, more := watchlist.ReportID(""), true; more; more = after != "" {
		page, next, err := h.Node.Registry.Reports(after, reportsPerRead, keep)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return out, err
		}
		for _, r := range page {
			if sought == "" || mentionsNumber(r, sought) {
				keys = append(keys, request.SortKey{Key: makeReportKey(r, p.Sort), ID: string(r.ID)})
			}
		}
		after = next
	}
	request.SortKeys(keys, p.Sort)
	out = client.ReportList{Items: []client.Report{}, Total: new(len(keys))}
	for _, key := range request.CutPage(keys, p.Offset, p.Limit) {
		r, err := h.Node.Registry.Report(watchlist.ReportID(key.ID))
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return out, err
		}
		request.CallOf(ctx).RecordSubject(watchlist.EntryID(r.ID), true)
		out.Items = append(out.Items, reportOut(r, h.Now().UnixMilli()))
	}
	return out, nil
}

// mentionsNumber reports whether a folded text is part of a report's number or reference, or lies within its run of numbers.
func mentionsNumber(r *watchlist.ReportedDocument, sought string) bool {
	first, last := request.FoldNumber(r.Number), request.FoldNumber(r.NumberTo)
	isInRun := len(sought) == len(last) && first <= sought && sought <= last
	return isInRun || strings.Contains(first, sought) || strings.Contains(request.FoldNumber(r.Reference), sought)
}

func makeReportKey(r *watchlist.ReportedDocument, sort string) string {
	switch strings.TrimPrefix(sort, "-") {
	case "reported":
		return r.Reported.String()
	case "reference":
		return request.FoldNumber(r.Reference)
	case "keep_until":
		return fmt.Sprintf("%020d", r.KeepUntil)
	}
	return r.Number
}
