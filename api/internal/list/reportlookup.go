package list

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// findReports returns the reports that may be about the document of r, and those of some more ids, the newest first.
func (h *Documents) findReports(
	ctx context.Context, r *watchlist.ReportedDocument, more []watchlist.ReportID,
) (reports []*watchlist.ReportedDocument, _ error) {
	ids, err := h.Node.Documents.FindReports(ctx, watchlist.Document{Type: r.Type, Number: r.Number, Issuer: r.Issuer})
	if err != nil {
		return nil, err
	}
	for _, id := range slices.Concat(ids, more) {
		other, err := h.Node.Registry.Report(id)
		if err == nil {
			reports = append(reports, other)
		} else if !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
	}
	slices.SortFunc(reports, func(a, b *watchlist.ReportedDocument) int {
		return cmp.Or(cmp.Compare(b.CreatedAt, a.CreatedAt), cmp.Compare(b.ID, a.ID))
	})
	return reports, nil
}

// findLastSent returns what was last sent of a report, or the zero value.
func (h *Documents) findLastSent(id watchlist.ReportID) (last watchlist.SentVersion, _ error) {
	all, err := registry.SentVersions.ListOf(h.Senders.Node.Registry, watchlist.EntryID(id))
	if len(all) > 0 {
		last = all[len(all)-1]
	}
	return last, err
}

// indexCorrected returns the corrected reports by the document that was last sent for them.
func (h *Documents) indexCorrected() (map[string][]watchlist.ReportID, error) {
	corrected := map[string][]watchlist.ReportID{}
	for _, id := range h.Node.Documents.ListCorrectedReports() {
		last, err := h.findLastSent(id)
		if err != nil {
			return nil, err
		}
		if last.Report != nil {
			key := last.Report.IdentifyDocument()
			corrected[key] = append(corrected[key], id)
		}
	}
	return corrected, nil
}

// keepFirstVersion remembers a report as it is before a person first changes it, since a report has no history.
func (h *Documents) keepFirstVersion(ctx context.Context, id watchlist.ReportID) error {
	r, err := h.Node.Registry.Report(id)
	if err != nil || r.Revision > 1 {
		return err
	}
	if last, err := h.findLastSent(id); err != nil || last.Item != "" {
		return err
	}
	return h.Senders.storeSent(ctx, []watchlist.SentVersion{{Item: watchlist.EntryID(id), Revision: 1, Report: r}})
}

// warnOfOthers adds to a write's answer the other reports by which its document is still found, as far as the caller sees them.
func (h *Documents) warnOfOthers(ctx context.Context, r *watchlist.ReportedDocument, written *client.ReportWritten) {
	c := request.CallOf(ctx)
	reports, err := h.findReports(ctx, r, nil)
	v := h.Access.VisibilityOf(c)
	var ids []string
	for _, other := range reports {
		if err == nil && string(other.ID) != written.Id && other.Counts(h.Now().UnixMilli()) && v.SeesReport(other) {
			ids = append(ids, string(other.ID))
			c.Event.Reports = append(c.Event.Reports, other.ID)
		}
	}
	detail := "the document is also reported as " + strings.Join(ids, ", ") + ": its holder is stopped until each report is withdrawn"
	if err != nil {
		detail = "the node could not tell whether the document has other reports: search its number"
	} else if len(ids) == 0 {
		return
	}
	written.Warnings = cmp.Or(written.Warnings, new([]client.Warning))
	*written.Warnings = append(*written.Warnings, client.Warning{Pointer: "/number", Code: "still_reported", Detail: detail})
}
