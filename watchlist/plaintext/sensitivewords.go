package plaintext

import (
	"strings"
	"sync"

	"vigie/watchlist"
)

// spoken are words after which the name of a people is that of its language.
const spoken = "parle parlant parler langue dialecte interprete speak speaking language dialect interpreter fala falando lingua dialeto"

// lists are the words by kind. A slash stands between terms, a star after an abbreviation
// that counts in capitals alone.
var lists = []struct {
	kind  Kind
	terms string
	// unless are the words that take the meaning away.
	unless string
}{
	{Ethnicity, `ethnie/ethnique/ethnic/ethnicity/etnia/etnico/etnica/tribu/tribe/tribal/tribo/de race/mixed race/raca/
		wolof/ouolof/peul/peulh/fulani/foulani/fula/fulbe/halpulaar/serere/serer/diola/jola/mandingue/mandinka/mandinga/malinke/soninke/sarakole/
		bambara/soussou/susu/toucouleur/haratine/harratine/haratin/beidane/bidhan/touareg/tuareg/dogon/songhai/balante/balanta/manjaque/manjaco/
		gypsy/tzigane/cigano`, spoken},
	{Religion, `religion/religious belief/religiao/confession religieuse/
		musulman/musulmane/muslim/muculmano/muculmana/islamiste/salafiste/chretien/chretienne/christian/cristao/catholique/catholic/catolico/catolica/
		protestant/protestante/evangelique/evangelical/evangelico/animiste/animist/animista/athee/atheist/ateu/juif/juive/jewish/judeu/judia/
		mouride/tidiane/layene/converti a l islam/sunnite/chiite/shia/sunni`, "mission ecole school escola eglise hopital hospital relief secours"},
	{Politics, `opposant/opposante/opposant politique/political opponent/opositor/militant politique/militante politique/political activist/ativista politico/
		membre du parti/member of the party/party member/membro do partido/parti politique/political party/partido politico/
		syndicaliste/trade unionist/sindicalista/opinion politique/political opinion/opiniao politica/sympathisant du`, ""},
	{Health, `seropositif/seropositive/hiv/vih/sida*/aids*/seropositivo/tuberculose/tuberculosis/hepatite/hepatitis/
		diabetique/diabetic/diabetico/epileptique/epileptic/epileptico/schizophrene/schizophrenic/esquizofrenico/depressif/depressive/depressivo/
		maladie mentale/mental illness/mentally ill/doenca mental/malade mental/handicape/handicapee/personne handicapee/disabled person/deficiente/
		est malade/is ill/esta doente/cancer/pregnant/gravida/est enceinte/femme enceinte/toxicomane/drug addict/toxicodependente/
		dossier medical/medical record/etat de sante/estado de saude`, ""},
}

// loadTable returns the terms by their first word.
var loadTable = sync.OnceValue(read)

func read() map[string][]*term {
	out := map[string][]*term{}
	for _, l := range lists {
		unless := words(l.unless)
		for s := range strings.SplitSeq(l.terms, "/") {
			s, capitals := strings.CutSuffix(strings.TrimSpace(s), "*")
			t := &term{kind: l.kind, words: words(s), capitals: capitals, unless: unless}
			out[t.words[0]] = append(out[t.words[0]], t)
		}
	}
	return out
}

// words are those of a list, folded as a text is.
func words(s string) (out []string) {
	return watchlist.Map(split(s), func(w word) string { return w.folded })
}
