package audit

import (
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// CheckCourtFile says whether a file for a court is intact, and who signed it. Its audit event holds nothing of the file.
func (h *Handler) CheckCourtFile(ctx context.Context, req gen.CheckCourtFileRequestObject) (gen.CheckCourtFileResponseObject, error) {
	found, err := request.RunJob(ctx, h.Scheduler, h.Node.Papers.CheckFile, []byte(req.Body.File))
	if err != nil {
		return nil, err
	}
	out := gen.CheckCourtFile200JSONResponse{Result: client.CourtFileCheckResult(found.Result)}
	if out.Result != client.CourtFileCheckResultIntact {
		return out, nil
	}
	out.Signed = client.CourtFileSigner{
		Own: found.IsOwn, Fingerprint: found.Fingerprint, Extract: found.IsExtract, Country: found.Country, Authority: found.Authority,
		Node: found.Node, MadeBy: found.MadeBy, MadeAt: found.MadeAt, Recipient: found.Recipient,
	}
	out.Gaps = watchlist.Map(found.Gaps, gapOut)
	return out, nil
}
