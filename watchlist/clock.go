package watchlist

import (
	"encoding/json"
	"time"
)

// ExpiryNotice is how long before its end a certificate or key is announced.
const ExpiryNotice = 31 * 24 * time.Hour

// ClockDoubt says that a node's clock disagrees with the time that the node goes by. Both are Unix milliseconds, and both are 0
// without a doubt.
//
// Where Machine is the later, no witness supports it, and nothing ends by it. Where it is the earlier, either the clock is behind,
// or the cluster's time has leapt and entries that still hold may be missing.
type ClockDoubt struct {
	Machine int64 `json:"machine" cbor:"1,keyasint"`
	Trusted int64 `json:"trusted" cbor:"2,keyasint"`
}

// UnmarshalJSON also reads the RFC 3339 times of the API, whose stamps Go clients decode into a ListStamp.
func (d *ClockDoubt) UnmarshalJSON(text []byte) error {
	var times struct{ Machine, Trusted time.Time }
	if json.Unmarshal(text, &times) == nil && !times.Machine.IsZero() {
		d.Machine, d.Trusted = times.Machine.UnixMilli(), times.Trusted.UnixMilli()
		return nil
	}
	type plain ClockDoubt
	return json.Unmarshal(text, (*plain)(d))
}

// IsZero reports whether there is no doubt.
func (d ClockDoubt) IsZero() bool { return d == ClockDoubt{} }

// MayHaveEnded reports whether an end, in Unix milliseconds, has come only by the clock that is in doubt.
func (d ClockDoubt) MayHaveEnded(end int64) bool { return d.Trusted < end && end <= d.Machine }

func formatMinute(millis int64) string {
	return time.UnixMilli(millis).UTC().Format("2006-01-02 15:04 UTC")
}

// Notice says what the doubt means for whoever reads an answer.
func (d ClockDoubt) Notice() Advice {
	machine, trusted := formatMinute(d.Machine), formatMinute(d.Trusted)
	times := Advice{
		"L'horloge indique " + machine + ", mais le nœud s'en tient à " + trusted + ".",
		"The clock shows " + machine + ", but the node goes by " + trusted + ".",
		"O relógio indica " + machine + ", mas o nó guia-se por " + trusted + ".",
	}
	if d.Machine < d.Trusted {
		return times.and(Advice{"Des fiches valables peuvent manquer.", "Valid entries may be missing.", "Podem faltar fichas válidas."})
	}
	return times.and(Advice{
		"Cette horloge ne masque aucune fiche.", "That clock hides no entry.",
		"Esse relógio não oculta nenhuma ficha.",
	})
}

// Remedy says how an administrator ends the doubt.
func (d ClockDoubt) Remedy() Advice {
	command := "vigie clock confirm " + time.UnixMilli(d.Machine).UTC().Format(time.DateOnly)
	if d.Machine < d.Trusted {
		command = "vigie clock reset"
	}
	return Advice{
		"Réglez l'horloge. Si elle est juste, un administrateur lance « " + command + " » sur ce nœud.",
		"Set the clock. If it is right, an administrator runs '" + command + "' on that node.",
		"Acerte o relógio. Se estiver certo, um administrador executa «" + command + "» nesse nó.",
	}
}

// MayHaveExpiredAdvice takes the place of the action of an entry or report for which ClockDoubt.MayHaveEnded holds.
func MayHaveExpiredAdvice() Advice {
	return Advice{
		"La fiche a peut-être expiré : vérifiez avant d'agir. Demandez au service qui l'a émis s'il vaut encore.",
		"The alert may have expired: check before acting. Ask the service that owns it whether it still holds.",
		"A ficha pode ter expirado: verifique antes de agir. Pergunte ao serviço que a emitiu se ainda é válida.",
	}
}
