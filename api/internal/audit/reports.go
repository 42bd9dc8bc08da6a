package audit

import (
	"bytes"
	"context"
	"encoding/json"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/facts"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/node/stop/dossier"
)

// reportPolicy lets a report have its own style, and nothing else.
const reportPolicy = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"

// Reporter writes the privacy report and the public page. It reads the operations that their commands call, and whoever may ask for a
// report may call those too.
type Reporter struct {
	Operations interface {
		GetCluster(context.Context, gen.GetClusterRequestObject) (gen.GetClusterResponseObject, error)
		GetCalibration(context.Context, gen.GetCalibrationRequestObject) (gen.GetCalibrationResponseObject, error)
		GetStatistics(context.Context, gen.GetStatisticsRequestObject) (gen.GetStatisticsResponseObject, error)
		GetInventory(context.Context, gen.GetInventoryRequestObject) (gen.GetInventoryResponseObject, error)
	}
	Now func() time.Time
}

// reportAnswers are the answers of the operations on which a report rests.
type reportAnswers struct {
	Status      gen.GetClusterResponseObject
	Calibration gen.GetCalibrationResponseObject
	Statistics  gen.GetStatisticsResponseObject
	Inventory   gen.GetInventoryResponseObject
}

// GetPrivacyReport returns the report for the data protection authority.
func (h *Reporter) GetPrivacyReport(
	ctx context.Context, req gen.GetPrivacyReportRequestObject,
) (gen.GetPrivacyReportResponseObject, error) {
	answers, err := h.readFigures(ctx, client.GetStatisticsParamsPeriodMonth)
	if err != nil {
		return nil, err
	}
	if answers.Inventory, err = h.Operations.GetInventory(ctx, gen.GetInventoryRequestObject{}); err != nil {
		return nil, err
	}
	p := req.Params
	known, err := convertAnswers(ctx, answers)
	if err != nil {
		return nil, err
	}
	report := &dossier.Privacy{
		Controller: strings.TrimSpace(p.Controller), Contact: strings.TrimSpace(p.Contact),
		Authorisation: strings.TrimSpace(p.Authorisation), Processors: strings.TrimSpace(p.Processors),
	}
	known.FillPrivacy(report, request.CallOf(ctx).Caller.Name, h.Now())
	page, err := dossier.PrivacyPage(report)
	return gen.GetPrivacyReport200TexthtmlResponse{Body: bytes.NewReader(page), ContentLength: int64(len(page))}, err
}

// GetPublicReport returns the page for the public.
func (h *Reporter) GetPublicReport(ctx context.Context, req gen.GetPublicReportRequestObject) (gen.GetPublicReportResponseObject, error) {
	answers, err := h.readFigures(ctx, client.GetStatisticsParamsPeriod(req.Params.Period))
	if err != nil {
		return nil, err
	}
	known, err := convertAnswers(ctx, answers)
	if err != nil {
		return nil, err
	}
	report := known.MakePublic(h.Now())
	report.Contact = strings.TrimSpace(req.Params.Contact)
	page, err := dossier.PublicPage(report)
	return gen.GetPublicReport200TexthtmlResponse{Body: bytes.NewReader(page), ContentLength: int64(len(page))}, err
}

// readFigures reads what both pages state. The counts are rounded.
func (h *Reporter) readFigures(ctx context.Context, period client.GetStatisticsParamsPeriod) (a reportAnswers, err error) {
	if a.Status, err = h.Operations.GetCluster(ctx, gen.GetClusterRequestObject{}); err != nil {
		return a, err
	}
	if a.Calibration, err = h.Operations.GetCalibration(ctx, gen.GetCalibrationRequestObject{}); err != nil {
		return a, err
	}
	a.Statistics, err = h.Operations.GetStatistics(ctx, gen.GetStatisticsRequestObject{Params: client.GetStatisticsParams{Period: period}})
	return a, err
}

// convertAnswers reads the answers as a command does, so that both write the same page. It also sets the page's security policy.
func convertAnswers(ctx context.Context, a reportAnswers) (known facts.Answers, _ error) {
	request.CallOf(ctx).Headers["Content-Security-Policy"] = reportPolicy
	encoded, err := json.Marshal(a)
	if err != nil {
		return known, err
	}
	err = json.Unmarshal(encoded, &known)
	return known, err
}
