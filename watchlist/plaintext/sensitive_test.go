package plaintext

import (
	"strings"
	"testing"
)

// TestL17WordsAreFound: what an owner should not write is found in the three languages,
// and everyday sentences of entries are left alone.
func TestL17WordsAreFound(t *testing.T) {
	for text, want := range map[string]string{
		"De confession religieuse inconnue, Musulmans pratiquants.": "religion",
		"Homme d'ethnie peule":                       "ethnicity",
		"Fulani trader from Basse":                   "ethnicity",
		"de race noire":                              "ethnicity",
		"Opposant politique, membre du parti":        "politics",
		"Sindicalista conhecido em Bissau":           "politics",
		"Diabétique, a besoin d'insuline":            "health",
		"He has AIDS":                                "health",
		"Mulher grávida, católica":                   "health religion",
		"Séropositif ; SYNDICALISTE":                 "health politics",
		"Sérère, catholique, opposante, épileptique": "ethnicity religion politics health",
	} {
		var got []string
		for _, h := range FindSensitive(text) {
			got = append(got, string(h.Kind))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: %v, want %s", text, FindSensitive(text), want)
		}
	}
	for _, text := range []string{
		"", "Convicted in 2024.", "SPECIMEN: a made-up person for demonstration.", "Mandat fictif (SPECIMEN)",
		"Est parti de Joal le 3 mai avec 40 passagers.", "Parle wolof et bambara, un peu de français.", "Speaks Fula, Mandinka and English.", "Fala balanta e crioulo.",
		"Passagers embarqués dans l'enceinte du port de pêche.", "He aids migrants on their way to Nouadhibou.", "Rencontre ses clients près de la mosquée, puis à la Mission catholique.",
		"Les parties civiles sont constituées.", "The boat is disabled; its race to the coast was filmed.", "Race against time", "Membre d'un réseau de passeurs, armé.", "Trabalha com a família em Ziguinchor.",
		"Détient plusieurs passeports maliens et guinéens.", "Transport de migrants malades abandonnés en mer.", "Faux documents de santé vendus à Rosso.",
	} {
		if got := FindSensitive(text); len(got) > 0 {
			t.Errorf("false alarm in %q: %v", text, got)
		}
	}
}

func FuzzFind(f *testing.F) {
	f.Add("Sérère, VIH")
	f.Fuzz(func(t *testing.T, s string) {
		if n := len(FindSensitive(s)); n > 4 {
			t.Errorf("%d findings", n)
		}
	})
}
