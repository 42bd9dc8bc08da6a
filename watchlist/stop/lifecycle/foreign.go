package lifecycle

import "vigie/watchlist"

// A partner asks, and this country decides: whether it acts on an alert, and what becomes of a prisoner.

// IsForeign reports whether a record is on a partner's alert.
func IsForeign(a *watchlist.Adjudication) bool {
	return a.ID != "" && a.EntryID() != "" && a.EntryID().Origin() != a.ID.Origin()
}

// noteBlock notes why this country does not act on an alert, and drops the owner's number. An edge post goes by its home's record.
func noteBlock(a *watchlist.Adjudication, alert Alert) {
	if !a.Reversible || a.Local.IsCopy {
		return
	}
	if a.Block != "" && a.Block != alert.End.Block {
		a.EndKind = "" // A refusal that was lifted meanwhile must release nobody.
	}
	a.Block = alert.End.Block
	if a.Block != "" && a.Compared != nil && a.Compared.Contact != "" {
		a.Compared = new(*a.Compared)
		a.Compared.Contact = ""
	}
}

// NoteLiftedBlock tells the reader's copy of a closed record that this country acts on its alert again. findDate returns since when,
// or 0. The stored record keeps what was true while its traveller was here.
func NoteLiftedBlock(a *watchlist.Adjudication, alert Alert, findDate func(watchlist.EntryID) int64) {
	// An edge post sees only that the entry is back on its list.
	isLifted := alert.Entry != nil || alert.Report != nil || (!a.Local.IsCopy && !alert.Unknown && alert.End.Block == "")
	if a.Block != "" && isLifted && !KeepsTraveller(a) {
		a.Local.IsBlockLifted, a.Local.BlockLiftedAt = true, findDate(a.EntryID())
	}
}

// DescribeLiftedBlock says when a record's alert had no effect in this country, and that it has one again.
func DescribeLiftedBlock(a *watchlist.Adjudication) watchlist.Advice {
	then := fillAdvice(wasBlockedAdvice, formatMoment(a.EndedAt))
	if a.Local.BlockLiftedAt == 0 {
		return joinAdvice(then, liftedSinceAdvice)
	}
	return joinAdvice(then, fillAdvice(liftedOnAdvice, formatMoment(a.Local.BlockLiftedAt)))
}

// IsOverdue reports whether a record has kept its traveller at the post for longer than the country's limit, counted from the referral.
func IsOverdue(a *watchlist.Adjudication, limits watchlist.CustodyLimits, now int64) bool {
	minutes := limits.WaitMinutes
	if IsHeld(a) {
		minutes = limits.HoldMinutes
	}
	return minutes > 0 && IsAtPost(a) && now >= a.ReferredAt()+int64(minutes)*60_000
}

var blockWords = map[watchlist.Block]watchlist.Advice{
	watchlist.BlockRefused: {
		French:     "Notre pays ne donne pas suite à cette fiche étrangère. N'en dites rien au pays signalant.",
		English:    "Our country does not act on this foreign alert. Tell its owner nothing.",
		Portuguese: "O nosso país não dá seguimento a esta ficha estrangeira. Nada diga ao país emissor.",
	},
	watchlist.BlockSamePerson: undecidedAdvice,
	watchlist.BlockAction:     undecidedAdvice,
	watchlist.BlockPaused: {
		French:     "Notre pays a mis la liste de ce partenaire en pause.",
		English:    "Our country has paused this partner's list.",
		Portuguese: "O nosso país pôs em pausa a lista deste parceiro.",
	},
	watchlist.BlockAwaited: {
		French:     "La nouvelle liste de ce partenaire n'a pas, ou pas encore, cette fiche.",
		English:    "This partner's new list does not have the entry, or not yet.",
		Portuguese: "A nova lista deste parceiro não tem, ou ainda não tem, esta ficha.",
	},
}

var (
	wasBlockedAdvice = watchlist.Advice{
		French:     "Cette fiche étrangère était sans effet dans notre pays à compter du %s.",
		English:    "This foreign alert had no effect in our country from %s.",
		Portuguese: "Esta ficha estrangeira esteve sem efeito no nosso país a partir de %s.",
	}
	liftedOnAdvice = watchlist.Advice{
		French:     "Cette décision a été levée le %s.",
		English:    "That decision was lifted on %s.",
		Portuguese: "Essa decisão foi levantada em %s.",
	}
	liftedSinceAdvice = watchlist.Advice{
		French:     "Cette décision a été levée depuis.",
		English:    "That decision has been lifted since.",
		Portuguese: "Essa decisão foi entretanto levantada.",
	}
	undecidedAdvice = watchlist.Advice{
		French:     "Cette fiche étrangère attend une décision de notre pays.",
		English:    "This foreign alert waits for our country's decision.",
		Portuguese: "Esta ficha estrangeira aguarda uma decisão do nosso país.",
	}
	callHomeTitle  = watchlist.Advice{French: "Appelez votre centre", English: "Call your centre", Portuguese: "Ligue ao seu centro"}
	callHomeAdvice = watchlist.Advice{
		French:     "Appelez tout de suite votre centre, et non le pays signalant. D'ici là, ne prenez aucune nouvelle mesure.",
		English:    "Call your own centre at once, and not the owner. Until then, take no new measure.",
		Portuguese: "Ligue de imediato ao seu centro, e não ao país emissor. Até lá, não tome novas medidas.",
	}
	callAbroadAdvice = watchlist.Advice{
		French:     "Demandez tout de suite au contact de la fiche si elle vaut encore. D'ici là, ne prenez aucune nouvelle mesure.",
		English:    "Ask the entry's contact at once whether the alert still holds. Until then, take no new measure.",
		Portuguese: "Pergunte de imediato ao contacto da ficha se ela ainda vale. Até lá, não tome novas medidas.",
	}
	prosecutorAdvice = watchlist.Advice{
		French:     "Fiche étrangère : appelez votre procureur pour la suite, et ne remettez personne à l'étranger sans son ordre.",
		English:    "Foreign alert: call your own prosecutor about custody, and hand nobody over abroad without that order.",
		Portuguese: "Ficha estrangeira: ligue ao seu procurador, e não entregue ninguém ao estrangeiro sem ordem dele.",
	}
)
