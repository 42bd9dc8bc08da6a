package request

import (
	"time"

	"vigie/api/client"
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
	refusal.Advice = client.Advice{
		Fr: "Cette date de naissance est impossible ou trop récente. Corrigez-la, ou laissez-la vide.",
		En: "This date of birth is impossible or too recent. Correct it, or leave it empty.",
		Pt: "Esta data de nascimento é impossível ou demasiado recente. Corrija-a ou deixe-a vazia.",
	}
	return refusal
}
