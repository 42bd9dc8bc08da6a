package request

import (
	"time"

	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// CheckBirth refuses a birth that cell.CheckBirth refuses, with advice for the officer. pointer names the field of its date.
func CheckBirth(b watchlist.Birth, pointer string, today time.Time) error {
	fault := cell.CheckBirth(b, today)
	if fault == nil {
		return nil
	}
	refusal := FailField("invalid", pointer, fault.Code, fault.Detail)
	refusal.Advice = wire.AdviceOut(texts.Get("lead.impossible_birth"))
	return refusal
}
