package lifecycle

import (
	"cmp"
	"fmt"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/frozen"
)

// advise returns the words of a state's order, with its cause in front.
func advise(state State, a *watchlist.Adjudication) watchlist.Advice {
	cause := cmp.Or(kindWords[a.EndKind], a.Ended.Notice())
	if isDismissed(a) {
		cause = unconfirmedAdvice
	}
	switch state {
	case Voided:
		if a.Conflict == watchlist.ConflictDecided {
			return disputedAdvice
		}
		return voidedAdvice
	case Executed:
		if !isInCustody(a) {
			return joinAdvice(cause, handOverAdvice, noArrestAdvice)
		}
		return joinAdvice(cause, handOverAdvice)
	case Unsettled:
		return joinAdvice(cmp.Or(cause, actionChangedAdvice), callOwnerAdvice)
	case Ended:
		// A prisoner who was searched twice has a second record, and Vigie can't tell that it is his.
		if a.Status == watchlist.VerdictInconclusive && !a.Document && a.Ended != "" && !freesEverybody(a.EndKind) {
			return joinAdvice(cause, prisonerStaysAdvice, watchlist.ReleaseAdvice(""))
		}
		return joinAdvice(cause, watchlist.ReleaseAdvice(""))
	case Superseded:
		return joinAdvice(cause, otherLeadAdvice)
	case HandedOver:
		return joinAdvice(cause, handedOverAdvice)
	case Closed:
		return joinAdvice(cause, closedAdvice)
	}
	if a.Document {
		return watchlist.DocumentNextStep(a.Status, a.Awaits)
	}
	return watchlist.NextStep(a.Status, a.Awaits, a.Single())
}

// adviseOnDoubt returns the advice for an alert of which the node can't say whether it holds. ok is false if there is no doubt.
func adviseOnDoubt(alert Alert) (advice watchlist.Advice, ok bool) {
	if alert.Unknown {
		return unknownEntryAdvice, true
	}
	return watchlist.MayHaveExpiredAdvice(), alert.MayHaveExpired
}

// AdviseOnArrest tells the reader of a lead that the listed person was arrested before. He may be free again, so the lead stands.
func AdviseOnArrest(arrest watchlist.Arrest) watchlist.Advice {
	day := time.UnixMilli(arrest.At).UTC().Format("02/01/2006")
	when := fmt.Sprintf("%s (%s)", day, frozen.TrimSpace(arrest.Post+" "+string(arrest.Record.Origin())))
	return watchlist.Advice{
		French:     "Personne déjà arrêtée le " + when + ". Le signalement vaut encore : appelez le service signalant avant d'agir.",
		English:    "This person was already arrested on " + when + ". The alert still holds: call its owner before you act.",
		Portuguese: "Pessoa já detida em " + when + ". A indicação ainda vale: ligue ao serviço emissor antes de agir.",
	}
}

func joinAdvice(parts ...watchlist.Advice) (out watchlist.Advice) {
	join := func(a, b string) string { return frozen.TrimSpace(a + " " + frozen.TrimSpace(b)) }
	for _, p := range parts {
		out.French = join(out.French, p.French)
		out.English = join(out.English, p.English)
		out.Portuguese = join(out.Portuguese, p.Portuguese)
	}
	return out
}
