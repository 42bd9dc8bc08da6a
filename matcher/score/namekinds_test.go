package score

import (
	"testing"

	"vigie/watchlist"
)

// compareBothWays gives the evidence of two names with each of them as the probe.
func compareBothWays(a, b string) (out [2]watchlist.Evidence) {
	x, y := []watchlist.Name{{Full: a}}, []watchlist.Name{{Full: b}}
	out[0], _ = CompareNames(x, y, true)
	out[1], _ = CompareNames(y, x, true)
	return out
}

// TestKindsOfOneName holds made-up names against other ways to write them. Each pair is alike and speaks for the entry.
func TestKindsOfOneName(t *testing.T) {
	for kind, pairs := range map[string][][2]string{
		"married": {
			{"Awa SARR épouse KANE", "Awa Kane"},
			{"SARR EP KANE AWA", "Awa Sarr"},
			{"Mme KONAN née BROU Odile", "Odile Brou"},
			{"Awa SARR vve KANE", "Awa Kane née Sarr"},
		},
		"nickname and alias": {
			{"Oumar KONE dit Petit Lion", "Oumar Koné"},
			{"Oumar KONE dit Barou", "Barou Koné"},
			{"Oumar KONE alias Abou Talha Al Ansari", "Abu Talha al-Ansari"},
			{"Oumar “Grand Frère” KONE", "KONE Oumar"},
		},
		"more given names": {
			{"Amadou Tidiane Moussa DIALLO", "Amadou Diallo"},
			{"NDIAYE PAPA OUSMANE LAMINE", "Ousmane Ndiaye"},
			{"Ndèye Khoudia Maguette SECK", "Maguette Seck"},
			{"Maria Luísa Gomes da Silva CABRAL", "Maria Cabral"},
		},
		"abbreviation": {
			{"Mohd Lemine Ould Sidi", "Mohamed Lemine Ould Sidi"},
			{"Med Bâ", "Mouhamed Ba"},
			{"Mdou Sow", "Mamadou Sow"},
			{"Abd. Thiaw", "Abdoulaye Thiaw"},
			{"Mstph Thiandoum", "Moustapha Thiandoum"},
		},
		"cognate":   {{"Momodou Sanneh", "Mohamed Sané"}, {"Mamadou Diallo", "Muhammed Jallow"}},
		"day name":  {{"Kwaku Mensah", "Kokou Mensah"}, {"Kouassi Boakye", "Kwesi Boakye"}, {"Adjoua Tano", "Adwoa Tano"}},
		"one word":  {{"Hartono", "Hartono Hartono"}, {"FNU Hartono", "Hartono LNU"}, {"XXX HARTONO", "Hartono"}},
		"title":     {{"Rev. Prof. Chief Samuel Tetteh", "Samuel Tetteh"}, {"Otunba Engr. Femi Ajayi", "Pastor Femi Ajayi"}},
		"familiar":  {{"Bill Quaye", "William Quaye"}, {"Tapha Gning", "Moustapha Gning"}, {"Jon Tetteh", "John Tetteh"}},
		"clipped":   {{"Kemi Ajayi", "Oluwakemi Ajayi"}, {"Ayo Ajayi", "Ayodele Ajayi"}, {"Olufemi Ajayi", "Oluwafemi Ajayi"}},
		"v for f":   {{"Vatma Mint Ahmed", "فاطمة بنت أحمد"}, {"Moustava Ould Vall", "Moustapha Ould Fall"}},
		"by sound":  {{"Cadijatu Baldé", "Khady Baldé"}},
		"no spaces": {{"TANDIANOUMAR", "Oumar Tandian"}, {"PRUTKOVVADIMIGOR", "Vadim Igor Prutkov"}, {"MOMODOUJALLOW", "Mamadou Diallo"}},
	} {
		for _, p := range pairs {
			for _, ev := range compareBothWays(p[0], p[1]) {
				if ev.Score < alike || ev.LLR <= 0 {
					t.Errorf("%s: %s, %s: %s", kind, p[0], p[1], describe(ev))
				}
			}
		}
	}
}

// TestKindsOfTwoNames holds names against those of other people that the same rules might join.
func TestKindsOfTwoNames(t *testing.T) {
	for _, p := range [][2]string{
		{"Oumar KONE dit Barou", "Barou"},
		{"Oumar KONE dit Barou", "Barou Sangaré"},
		{"Awa SARR épouse KANE", "Fatou Kane"},
		{"Amadou Sarr", "Mamadou Sarr"},
		{"Mdou Sarr", "Ahmed Sarr"},
		{"Amadou Tidiane Moussa DIALLO", "Amadou Tidiane"},
		{"RAMIREZ ABADIA, Juan Carlos", "Carlos Ramírez"},
		{"Kwaku Mensah", "Kwame Mensah"},
		{"FNU Hartono", "FNU Sukardi"},
		{"Chief Dr. Obi", "Chief Dr. Ajayi"},
		{"Chukwudi Eze", "Chukwuma Eze"},
		{"Hasan bin Omar al-Kindi", "Omar bin Hasan al-Kindi"},
		{"Tariq Anwar Mohamed", "Tariq Anwar Ahmed"},
	} {
		for _, ev := range compareBothWays(p[0], p[1]) {
			if ev.Score >= alike {
				t.Errorf("%s, %s: %s", p[0], p[1], describe(ev))
			}
		}
	}
}

// TestNicknameAloneIsWeak: an entry's nickname of several words is found, but counts as a weak alias does.
func TestNicknameAloneIsWeak(t *testing.T) {
	both := compareBothWays("Petit Lion", "Oumar KONE dit Petit Lion")
	if ev := both[0]; ev.Params["kind"] != string(watchlist.NameWeak) || ev.Score < alike {
		t.Errorf("the nickname as the probe: %s", describe(ev))
	}
	if ev := both[1]; ev.Score < alike {
		t.Errorf("the nickname as the entry: %s", describe(ev))
	}
	if ev := compareBothWays("Petit Lion Koné", "Oumar KONE dit Petit Lion")[0]; ev.Score < 0.95 {
		t.Errorf("the nickname with the surname: %s", describe(ev))
	}
}

// TestRelatedNamesCost: a cognate speaks for the entry, but less than another spelling does.
func TestRelatedNamesCost(t *testing.T) {
	spelling, cognate := compareBothWays("Momodou Bojang", "Mamadou Bojang")[0], compareBothWays("Momodou Bojang", "Mohamed Bojang")[0]
	if cognate.Score >= spelling.Score || cognate.Pairs[0].LLR >= spelling.Pairs[0].LLR || cognate.Pairs[0].LLR <= 0 {
		t.Errorf("cognate %s; spelling %s", describe(cognate), describe(spelling))
	}
}
