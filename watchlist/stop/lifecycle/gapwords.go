package lifecycle

import (
	"fmt"
	"time"

	"vigie/watchlist"
)

// DescribeGap says what a record's history may lack. It is zero for a record without a gap.
func DescribeGap(g watchlist.HistoryGap) watchlist.Advice {
	if g.Until == 0 {
		return watchlist.Advice{}
	}
	gap := fillAdvice(gapAdvice, formatMoment(g.From), formatMoment(g.Until))
	switch {
	case g.State == watchlist.GapReturned:
		return joinAdvice(gap, fillAdvice(returnedAdvice, g.Post))
	case g.Post != "":
		return joinAdvice(gap, fillAdvice(vouchedAdvice, g.Post))
	}
	return gap
}

// describeGapAtDesk is DescribeGap for whoever has the traveller. An edge post does not doubt its own word.
func describeGapAtDesk(a *watchlist.Adjudication) watchlist.Advice {
	g := a.Gap
	if g.State == watchlist.GapReturned && a.Local.IsCopy {
		g.State = watchlist.GapConfirmed
	}
	if g.Post != "" && g.State != watchlist.GapDecided && IsAtPost(a) {
		return joinAdvice(DescribeGap(g), askCentreAdvice)
	}
	return DescribeGap(g)
}

// AdviseOnRestore tells the reader of a lead or a record that the list has gone back to its state at a time.
func AdviseOnRestore(from int64) watchlist.Advice {
	return fillAdvice(restoredAdvice, formatMoment(from))
}

// AdviseOnReturned tells that reader that an unconfirmed edge post knows of a later decision against the alert.
func AdviseOnReturned(post string, at int64) watchlist.Advice {
	return fillAdvice(returnedEndAdvice, post, formatMoment(at))
}

// NoteRestore adds such an advice to an instruction that may lead to a measure.
func (next *Instruction) NoteRestore(advice watchlist.Advice) { next.askToConfirm(advice) }

func formatMoment(at int64) string { return time.UnixMilli(at).UTC().Format("02/01/2006 15:04 UTC") }

func fillAdvice(pattern watchlist.Advice, values ...any) watchlist.Advice {
	return watchlist.Advice{
		French:     fmt.Sprintf(pattern.French, values...),
		English:    fmt.Sprintf(pattern.English, values...),
		Portuguese: fmt.Sprintf(pattern.Portuguese, values...),
	}
}

var (
	gapAdvice = watchlist.Advice{
		French:     "Historique incomplet : le centre a été restauré. Ce qui y a été décidé du %s au %s peut manquer.",
		English:    "The history has a gap: the centre was restored. What was decided there from %s to %s may be missing.",
		Portuguese: "Histórico incompleto: o centro foi restaurado. O que aí foi decidido de %s a %s pode faltar.",
	}
	returnedAdvice = watchlist.Advice{
		French:     "Le poste %s a rendu sa copie du dossier. Ce poste n'est pas encore confirmé : ce n'est que sa parole.",
		English:    "Post %s has returned its copy of the record. That post is not confirmed yet, so this is its word alone.",
		Portuguese: "O posto %s devolveu a sua cópia do caso. Esse posto ainda não foi confirmado: é apenas a sua palavra.",
	}
	vouchedAdvice = watchlist.Advice{
		French:     "Le dossier suit la copie du poste %s, qui n'a que ce qui lui était parvenu.",
		English:    "The record follows the copy of post %s, which has only what had reached it.",
		Portuguese: "O caso segue a cópia do posto %s, que só tem o que lhe tinha chegado.",
	}
	askCentreAdvice = watchlist.Advice{
		French:     "Avant toute nouvelle mesure, demandez à la deuxième ligne du centre si elle a décidé depuis.",
		English:    "Before any new measure, ask the centre's second line whether it has decided since.",
		Portuguese: "Antes de nova medida, pergunte à segunda linha do centro se decidiu entretanto.",
	}
	callPostAdvice = watchlist.Advice{
		French:     "Appelez le poste avant d'agir. Un administrateur du centre doit confirmer ce poste.",
		English:    "Call the post before you act. An administrator of the centre must confirm that post.",
		Portuguese: "Ligue ao posto antes de agir. Um administrador do centro tem de confirmar esse posto.",
	}
	suspendedAdvice = watchlist.Advice{
		French: "Une décision a pu se perdre, et les verdicts donnés ne comptent plus. Gardez le voyageur au poste, ne prenez aucune " +
			"nouvelle mesure et comparez de nouveau sans attendre.",
		English: "A decision may have been lost, and earlier verdicts no longer count. Keep the traveller at the post, take no new " +
			"measure, and compare again at once.",
		Portuguese: "Pode ter-se perdido uma decisão, e os veredictos dados já não contam. Mantenha o viajante no posto, não tome novas " +
			"medidas e compare de novo sem demora.",
	}
	restoredAdvice = watchlist.Advice{
		French:     "Le centre est revenu à son état du %s. La fiche a pu être levée ou refusée depuis : appelez-le avant toute mesure.",
		English:    "The centre was restored to its state of %s. The alert may be ended or refused: call it before any measure.",
		Portuguese: "O centro voltou ao seu estado de %s. A ficha pode ter sido levantada ou recusada: ligue-lhe antes de qualquer medida.",
	}
	returnedEndAdvice = watchlist.Advice{
		French:     "Selon le poste %s, non confirmé, la fiche est close ou refusée depuis le %s. Appelez le centre avant toute mesure.",
		English:    "Post %s, which is not confirmed, says that the alert was ended or refused on %s. Call the centre before any measure.",
		Portuguese: "Segundo o posto %s, não confirmado, a ficha foi encerrada ou recusada em %s. Ligue ao centro antes de agir.",
	}
)
