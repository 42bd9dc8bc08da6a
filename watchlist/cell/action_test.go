package cell

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestWordingOfActions(t *testing.T) {
	for want, texts := range map[watchlist.Action]string{
		watchlist.ActionArrest: "Interpeller et aviser la BT de Pata¦Arrest and detain¦À arrêter immédiatement¦Arrest on sight¦" +
			"En cas de découverte, l'appréhender et le conduire au parquet¦Deter e informar a PJ¦Detención e ingreso en prisión",
		watchlist.ActionInquiryCheck:  "Stop and report",
		watchlist.ActionDiscreetCheck: "Monitor¦Surveiller discrètement et rendre compte",
		watchlist.ActionRefuse:        "Refuse entry and inform HQ",
		"": "Ne pas interpeller¦N'arrêter personne¦Do not arrest¦Don't detain¦Não deter¦No detener¦Interpeller ou refouler¦" +
			"Localiser et interpeller¦Arrêter les recherches¦Arrestation effectuée¦Arrest warrant withdrawn¦Arrêté et déféré¦" +
			"Interpeller si armé¦Interpeller son frère¦Aviser avant interpellation¦عدم توقيف",
	} {
		for text := range strings.SplitSeq(texts, "¦") {
			if got, err := Actions.Read(text); got != want || (err != nil) != (want == "") {
				t.Errorf("%q is read as %q, want %q", text, got, want)
			}
		}
	}
}
