package api

import (
	"context"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist/cell"
)

// ReadValues reads the texts of a form as an import would.
func (s *service) ReadValues(_ context.Context, req gen.ReadValuesRequestObject) (gen.ReadValuesResponseObject, error) {
	dates := cell.Dates{Order: cell.Order(req.Body.DateOrder), Today: s.opt.Now()}
	return gen.ReadValues200JSONResponse{Values: mapAll(req.Body.Values, func(v gen.TypedValue) gen.ValueReading {
		out, err := readValue(v, dates)
		if err != nil {
			return gen.ValueReading{Problem: gen.FieldProblem{Code: err.Code, Detail: err.Detail}}
		}
		return out
	})}, nil
}

func readValue(v gen.TypedValue, dates cell.Dates) (gen.ValueReading, *cell.Error) {
	switch text := strings.TrimSpace(v.Text); v.Kind {
	case "birth":
		b, err := dates.ReadOneBirth(text)
		return gen.ValueReading{Birth: birthOut(b)}, err
	case "countries":
		if code, err := cell.CountryCode(text); err == nil && code != "" {
			return gen.ValueReading{Countries: []gen.Country{string(code)}}, nil
		}
		countries, err := cell.Countries(text)
		return gen.ValueReading{Countries: castAll[gen.Country](countries)}, err
	case "document_number":
		documents, err := cell.Documents(text)
		if len(documents) > 1 {
			return gen.ValueReading{}, &cell.Error{Code: "number_several", Detail: "two document numbers stand in one field: " +
				"give each its own"}
		} else if len(documents) == 0 {
			return gen.ValueReading{}, err
		}
		return gen.ValueReading{DocumentNumber: documents[0].Number, DocumentType: gen.DocumentType(documents[0].Type)}, nil
	default:
		dates.Future = v.Kind == "future_date"
		d, err := dates.Read(text)
		return gen.ValueReading{Date: d.String()}, err
	}
}
