package field

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/country"
	"vigie/watchlist/sheet"
)

// This file reads the cells of an export. A value in the export's own form is taken as it stands. Any other was retyped, and is
// read as in an office's list.

// toError keeps a nil *cell.Error from becoming an error that is not nil.
func toError(err *cell.Error) error {
	if err == nil {
		return nil
	}
	return err
}

// errNoValue refuses a word such as "N/A", which would silently remove a stored value or leave it to a default.
var errNoValue = errors.New("this names no value: write one, or leave the cell empty")

// exportedTerms are values of an export that a list would read as nothing, or refuse.
var exportedTerms = []string{"X", "unknown", "other", "withdrawn", "expired"}

func restoreTerm[T ~string](terms cell.Terms[T], text string) (T, error) {
	if slices.Contains(exportedTerms, text) {
		return T(text), nil
	}
	value, err := terms.Read(text)
	return value, toError(err)
}

func termColumn[T ~string](key string, terms cell.Terms[T], value func(*Record) *T) Field {
	f := textColumn(key, value)
	f.Restore = func(r *Record, text string) (err error) {
		text = unescapeText(text)
		if *value(r), err = restoreTerm(terms, text); err == nil && *value(r) == "" && text != "" {
			return errNoValue
		}
		return err
	}
	return f
}

func restoreCountries(text string) (codes []watchlist.Country, err error) {
	for _, code := range splitCodes(text) {
		if !country.Assigned(watchlist.Country(code)) {
			typed, err := cell.Countries(text)
			if err == nil && len(typed) == 0 {
				return nil, errNoValue
			}
			return typed, toError(err)
		}
		codes = append(codes, watchlist.Country(code))
	}
	return codes, nil
}

func restoreWarnings(text string) (warnings []watchlist.SafetyWarning, err error) {
	for _, phrase := range splitWarnings(text) {
		words := []string{phrase}
		if _, err := cell.SafetyWarnings.Read(phrase); err != nil {
			words = splitCodes(phrase)
		}
		for _, word := range words {
			if w, err := cell.SafetyWarnings.Read(word); err != nil {
				return nil, err
			} else if w != "" && !slices.Contains(warnings, w) {
				warnings = append(warnings, w)
			}
		}
	}
	return warnings, nil
}

func splitCodes(text string) []string {
	return strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(",; \r\n", c) })
}

func restoreDate(dates cell.Dates, text string) (watchlist.PartialDate, error) {
	if d, err := watchlist.ParsePartialDate(text); err == nil {
		return d, nil
	}
	d, err := dates.Read(text)
	return d, toError(err)
}

// restoreNames reads a line of names. An export always gives the kind, so a line without parts was typed.
func restoreNames(_ *Record, p []string) ([]watchlist.Name, error) {
	if strings.Join(p[1:], "") == "" {
		if strings.ContainsAny(p[0], "([") {
			return nil, errors.New("a bracket may hold another name or a remark: give the name a line, and move a remark to the facts")
		}
		if names := cell.FullNames(p[0]); len(names) > 0 {
			names[0].Kind = "" // Its place in the cell decides.
			return names, nil
		}
	}
	return []watchlist.Name{{Full: p[0], Kind: watchlist.NameKind(p[1]), Surname: p[2], Given: p[3], Script: watchlist.Script(p[4])}}, nil
}

func restoreBirths(r *Record, p []string) ([]watchlist.Birth, error) {
	until, err := restoreDate(r.Dates, p[2])
	if err != nil {
		return nil, err
	}
	if from, err := watchlist.ParsePartialDate(p[0]); err == nil {
		return []watchlist.Birth{{From: from, To: until, Place: p[1]}}, nil
	}
	births, doubt, refusal := r.Dates.ReadBirths(p[0])
	if refusal == nil && len(births) == 0 && p[1]+p[2] != "" {
		refusal = cell.ErrDateForm
	}
	for i := range births {
		b := &births[i]
		b.To, b.Place = cmp.Or(b.To, until), cmp.Or(b.Place, p[1])
	}
	return births, toError(cmp.Or(refusal, doubt))
}

func restoreDocuments(r *Record, p []string) ([]watchlist.Document, error) {
	kind, kindErr := restoreTerm(cell.DocumentTypes, p[0])
	isExported := kind != "" && kind == p[0]
	if strings.ContainsAny(p[0], "0123456789") && p[4] == "" { // The line begins with the number.
		p, kind, kindErr = slices.Insert(p, 0, ""), "", nil
	}
	future := r.Dates
	future.Future = true
	issuers, issuerErr := restoreCountries(p[2])
	expiry, expiryErr := restoreDate(future, p[3])
	status, statusErr := restoreTerm(cell.DocumentStatuses, p[4])
	if len(issuers) > 1 {
		issuerErr = errors.New("a document has one issuer: name one country")
	}
	if err := cmp.Or(kindErr, issuerErr, expiryErr, statusErr); err != nil {
		return nil, err
	}
	documents := []watchlist.Document{{Number: p[1]}}
	if !isExported && (kind == "" || p[1] != "") {
		var err *cell.Error
		if documents, err = cell.Documents(p[1]); err != nil {
			return nil, err
		}
	}
	for i := range documents {
		d := &documents[i]
		d.Type, d.Issuer, d.Expiry, d.Status = cmp.Or(d.Type, kind, "other"), cmp.Or(d.Issuer, cmp.Or(issuers...)), expiry, status
	}
	return documents, nil
}

// SettleOrder returns the order of day and month that the dates in some columns show, or cell.UnknownOrder.
func SettleOrder(rows []sheet.Row, today time.Time, columns ...int) cell.Order {
	var evidence cell.OrderEvidence
	for _, row := range rows {
		for _, at := range columns {
			if at >= 0 && at < len(row.Cells) {
				evidence.Add(row.Cells[at], today)
			}
		}
	}
	if orders := evidence.Candidates(); len(orders) == 1 {
		return orders[0]
	}
	return cell.UnknownOrder
}
