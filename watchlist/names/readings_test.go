package names

import (
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
)

// describeReadings joins the readings by semicolons and marks the weak ones with a question mark.
func describeReadings(list []watchlist.Name) string {
	var out []string
	for _, r := range list {
		if r.Kind == watchlist.NameWeak {
			r.Full += "?"
		}
		out = append(out, r.Full)
	}
	return strings.Join(out, "; ")
}

func TestReadings(t *testing.T) {
	for _, c := range [][2]string{
		{"Awa N'Diaye-Sow", "Awa N'Diaye-Sow"},
		{"", ""},
		// Married names.
		{"Awa SARR épouse KANE", "Awa SARR; Awa KANE; Awa SARR KANE"},
		{"sarr awa ép. kane", "sarr awa; awa kane; sarr awa kane"},
		{"SARR EPSE KANE AWA", "SARR AWA; KANE AWA; SARR KANE AWA"},
		{"Mme KONAN née BROU Aya Odile", "KONAN Aya Odile; BROU Aya Odile; KONAN BROU Aya Odile"},
		{"Veuve KANE né(e) SARR, Awa", "KANE Awa; SARR Awa; KANE SARR Awa"},
		{"Awa SARR épouse de Moussa KANE", "Awa SARR; Awa KANE; Awa SARR Moussa KANE"},
		{"Grace Tetteh (nee Quaye)", "Grace Tetteh; Grace Quaye; Tetteh Quaye; Grace Tetteh Quaye"},
		{"Maria da Costa viúva de Gomes", "Maria da Costa; Maria Gomes; Maria da Costa Gomes"},
		{"Awa épouse KANE", "Awa KANE"},
		{"Awa SARR (KANE)", "Awa SARR; SARR KANE; Awa KANE; Awa SARR (KANE)"},
		// Nicknames and aliases.
		{"Oumar KONE dit Barou", "Oumar KONE; KONE Barou; Oumar KONE Barou"},
		{"Oumar dit Barou KONE", "Oumar KONE; Barou KONE; Oumar Barou KONE"},
		{"OUMAR SEYDOU DIT BAROU KONE", "OUMAR SEYDOU KONE; BAROU KONE; OUMAR SEYDOU BAROU KONE"},
		{"Oumar KONE dit « Petit Lion »", "Oumar KONE; Petit Lion?; KONE Petit Lion"},
		{"Oumar KONE dit Barou; Tonton", "Oumar KONE; KONE Barou; Oumar KONE Barou; KONE Tonton; Oumar KONE Tonton"},
		{"Oumar 'Barou' N'DAW", "Oumar N'DAW; Barou N'DAW; Oumar 'Barou' N'DAW"},
		{"Oumar (Barou) KONE", "Oumar KONE; Barou KONE; Oumar (Barou) KONE"},
		{"Oumar KONE a.k.a. Moussa Keita", "Oumar KONE; Moussa Keita"},
		{"Braima Mané, também conhecido por Bubo", "Braima Mané; Mané Bubo; Braima Mané Bubo"},
		{`"Oumar KONE"`, `"Oumar KONE"`},
		// Markers that are names too.
		{"Kouassi Aka Jean", "Kouassi Aka Jean"},
		{"AKA KOUASSI JEAN", "AKA KOUASSI JEAN"},
		{"OUMAR KONE AKA MOUSSA KEITA", "OUMAR KONE; OUMAR KONE AKA MOUSSA KEITA; MOUSSA KEITA"},
		{"Nee Ayi Quaye", "Nee Ayi Quaye"},
		// Titles and names of one word.
		{"Rev. Dr. Samuel Tetteh", "Samuel Tetteh"},
		{"Lieutenant-colonel Oumar KONE", "Oumar KONE"},
		{"Sergent-chef Oumar KONE", "Sergent-chef Oumar KONE; Oumar KONE"},
		{"Jean Paul PASTEUR", "Jean Paul PASTEUR"},
		{"Nana Yaw Boakye", "Nana Yaw Boakye; Yaw Boakye"},
		{"Nana Boakye", "Nana Boakye"},
		{"Docteur", "Docteur"},
		{"FNU Hartono", "Hartono"},
		{"HARTONO XXX", "HARTONO"},
		{"Hartono HARTONO", "Hartono HARTONO; Hartono"},
	} {
		if got := describeReadings(Readings(watchlist.Name{Full: c[0]})); got != c[1] {
			t.Errorf("%s: %s, want %s", c[0], got, c[1])
		}
	}
}

// TestReadingsOfAnMRZ: the fields tell the given names from the surnames, and only a reading that ends with
// the last word can be cut off.
func TestReadingsOfAnMRZ(t *testing.T) {
	got := Readings(watchlist.Name{Full: "SY SAVANE EP DA SILVA AWA", Surname: "SY SAVANE EP DA SILVA", Given: "AWA"})
	want := []watchlist.Name{
		{Full: "SY SAVANE AWA", Surname: "SY SAVANE", Given: "AWA"},
		{Full: "DA SILVA AWA", Surname: "DA SILVA", Given: "AWA"},
		{Full: "SY SAVANE DA SILVA AWA", Surname: "SY SAVANE DA SILVA", Given: "AWA"},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	got = Readings(watchlist.Name{Full: "KONE OUMAR DIT BAR", Surname: "KONE", Given: "OUMAR DIT BAR", Truncated: true})
	if len(got) != 3 || got[0].Truncated || !got[1].Truncated {
		t.Errorf("cut off: %+v", got)
	}
}

func TestProbeReadings(t *testing.T) {
	for full, want := range map[string]string{
		"Oumar KONE dit Petit Lion": "Oumar KONE; Petit Lion; KONE Petit Lion",
		"UDDIN Kamal":               "UDDIN Kamal; Kamal UDDIN",
		"PENXXA JUXXRGEN":           "PENXXA JUXXRGEN; PEÑA JÜRGEN",
		"Awa Marie SECK":            "Awa Marie SECK",
	} {
		if got := describeReadings(ProbeReadings(watchlist.Name{Full: full})); got != want {
			t.Errorf("%s: got %s", full, got)
		}
	}
}

func TestIsOneWord(t *testing.T) {
	for full, want := range map[string]bool{
		"Tandian": true, " N'Diaye ": true, "Al-Dulaimi": true, "DIOP/AWA": false, "Kamal Uddin": false, "王小明": false, "": false,
	} {
		if got := IsOneWord([]watchlist.Name{{Full: full}}); got != want {
			t.Errorf("%q: %v", full, got)
		}
	}
}

// FuzzReadings: whatever is written, there are readings, not too many, and a name with a word keeps one.
func FuzzReadings(f *testing.F) {
	for _, s := range []string{
		"a dit b (c née d) 'e' f", "((", "dit dit dit", "Awa ép. de", `" ; alias ;`, "Mr FNU", "\xff née \xff", "de ép. la dit Sy",
		strings.Repeat("Sy (Ba) ", 40), strings.Repeat("a ", 99),
	} {
		f.Add(s, "b")
	}
	f.Fuzz(func(t *testing.T, full, surname string) {
		n := watchlist.Name{Full: full, Surname: surname}
		list := ProbeReadings(n)
		if len(list) == 0 || len(Readings(n)) > MaxReadings {
			t.Fatalf("%q: %d readings", full, len(list))
		}
		if len(Split(n)) > 0 && len(Split(list[0])) == 0 {
			t.Fatalf("%q: the first reading has no word", full)
		}
	})
}
