package names

import (
	"strings"
	"testing"
)

func TestIsPlaceholder(t *testing.T) {
	const nobody = "|inconnu|Inconnue|X|xx|X X|NSP|N.S.P.|-|—|?|...|/|0|N/A|néant|ne sait pas|Je ne sais pas|père inconnu|non dénommé|PND|" +
		"décédé|refuse de répondre|don't know|does not know|unknown|no answer|não sabe|pai incógnito|مجهول|لا يعرف|sans réponse|RAS"
	for text := range strings.SplitSeq(nobody, "|") {
		if !IsPlaceholder(text) {
			t.Errorf("%q is taken for a name", text)
		}
	}
	for text := range strings.SplitSeq("Ba|Sy|Ka|Nada|Sem|Son|Do|Père Diop|feu Alpha|Awa (décédée)|Bo|Wa|Man|Pô|Sabe Camara|محمد|李", "|") {
		if IsPlaceholder(text) {
			t.Errorf("%q is taken for no answer", text)
		}
	}
}
