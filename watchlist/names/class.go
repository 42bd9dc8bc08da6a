package names

import (
	"maps"
	"slices"
	"strings"
)

// Class says how much a word counts.
type Class uint8

// The classes. Core words carry the identity. Honorifics are titles that are
// also given names (Cheikh, El Hadji): they count when little else is there.
// Particles (Ould, Ben, Al, de) count least. An Initial is a single letter.
const (
	Core Class = iota
	Honorific
	Particle
	Initial
)

// String gives the class in lower case.
func (c Class) String() string {
	return [...]string{"core", "honorific", "particle", "initial"}[c&3]
}

// particles and honorifics are compared in folded form. Every entry is common
// knowledge of the region's civil registers and of Arabic naming; none is
// deleted, they only weigh less.
var (
	particles = words(`al el ul le la les l de da do dos das du di den der van von y e
		ould oul ouled uld wuld weld wald wold mint ment mentou bint bent ben bin ibn ibnou ibnul
		beni bani ou ag wa abd ep epse epouse nee dit dite alias vve veuve`)
	honorifics = words(`el-hadj elhadj elhadji hadj hadji hadja haji hajj hajji alhaji alhadji alhaj alhagie
		alhagi alagie aladji adja adji aja ajaratou cheikh cheick cheikhna sheikh shaykh shaikh sheik
		sidi sidy moulaye moulay imam imame iman serigne sergine serin serign thierno tierno cherno
		ceerno oustaz ustaz maitre mame mam sokhna chekh sayyid sayed syed sidna sharif cherif
		mr mrs ms mme mlle dr prof pr me colonel col general gen capitaine capt commandant cdt
		lieutenant lt sergent sgt adjudant marechal mawlana maulana mulla mullah mollah
		molla qari hafiz ustad president ministre honorable hon jr junior`)
)

// particleKinds are the particles that say the same: son of, daughter of, the.
var particleKinds = map[string]string{
	"ould": "son", "oul": "son", "ouled": "son", "uld": "son", "wuld": "son", "weld": "son", "wald": "son",
	"wold": "son", "ben": "son", "bin": "son", "ibn": "son", "ibnou": "son", "ولد": "son", "بن": "son", "ابن": "son",
	"mint": "daughter", "ment": "daughter", "mentou": "daughter", "bint": "daughter", "bent": "daughter",
	"منت": "daughter", "بنت": "daughter",
	"al": "the", "el": "the", "ul": "the", "ال": "the",
}

// sameParticle reports whether two particles say the same.
func sameParticle(a, b *Token) bool {
	if a.Class != Particle || b.Class != Particle {
		return false
	}
	k := particleKind(a)
	return k != "" && k == particleKind(b)
}

func particleKind(t *Token) string {
	if t.Source != "" {
		return particleKinds[t.Source]
	}
	return particleKinds[t.Text]
}

func words(list string) map[string]bool {
	m := map[string]bool{}
	for w := range strings.FieldsSeq(list) {
		m[w] = true
	}
	return m
}

// arabicClass classes words that come from Arabic script by their own spelling.
var arabicClass = map[string]Class{
	"ال": Particle, "ولد": Particle, "منت": Particle, "بنت": Particle, "بن": Particle,
	"ابن": Particle, "اهل": Particle, "ابو": Core, "شيخ": Honorific, "الشيخ": Honorific,
	"حاج": Honorific, "الحاج": Honorific, "سيدي": Honorific, "مولاي": Honorific, "امام": Honorific,
}

func classify(r Raw) Class {
	if r.Source != "" {
		if c, ok := arabicClass[r.Source]; ok {
			return c
		}
	}
	switch {
	case len(r.Text) == 1 && r.Source == "":
		return Initial
	case particles[r.Text]:
		return Particle
	case honorifics[r.Text]:
		return Honorific
	}
	return Core
}

// servant holds the ways of writing Abd ("servant of") before a name of God.
var servant = words("abd abdou abdoul abdul abdel abdal abdol abdu abdour abdur abder abdi")

// articled are the ways of writing Abd together with the article.
var articled = words("abdoul abdul abdel abdal abdol abdour abdur abder")

// divine holds the names of God that follow Abd; with them Abd is one given name
// and is joined, so that "Abdou Rahmane", "Abd al-Rahman" and "Abdourahmane"
// meet.
var (
	divine = respelt(`rahmane rahman ramane rahmani raman rahmana rehman rehmane rahim rahime karim karime kerim aziz azize
		salam salame salaam kader kadir kadre khadre khadir khadr qadir qader kadri kadiri qadri kadry cadre cadir ghader wahab wahabe wahhab
		malik malick latif latife letif nasser nasir nasr nassir razak razzak razzaq razaq majid madjid medjid
		jalil djalil jelil hamid hamide samad ghani gani ghafour gafour ghafur hakim jabbar djabbar jabar wahid
		wadoud wadud raouf rauf tawab fattah fatah khaliq khalek khalikh hadi hay baki baqi allah allahi ilah
		moutalib muttalib mutalib mottalib matine matin
		sattar satar settar mannan manan basit baset bassit basir baseer bassir samad samee sami alim aleem halim haleem
		azim azeem qayyum qayum qayoum kayoum ghaffar gafar quddus quddous kuddus qudous sabur saboor sabour shakur
		shakoor chakour rashid rasheed rachid rab rabb rabbi raqib rakib haq haqq hakk wasi wasea qahar
		qahhar kahar mumin moumin moumine monem moneim munim mounim mohsen muhsin mouhsine basith fatteh tawwab
		hafiz hafeez hakam kabir kabeer ahad wakil wakeel mujib moujib mugib`)
	// afterArticle are names of God that are surnames or given names of the region too:
	// Abdul Bari is one word, Abdou Bari is Mr Barry.
	afterArticle = words(`bari baree ali aly wali waly nour noor rafi rafie`)
	divineArabic = words(`رحمن رحيم كريم عزيز سلام قادر وهاب مالك ملك لطيف ناصر رزاق مجيد جليل حميد صمد
		غني غفور حكيم جبار واحد ودود رءوف تواب فتاح خالق هادي حي باقي الله له مطلب متين
		رحمان رووف منعم باسط ستار حليم عظيم عليم سميع بصير قيوم غفار قدوس صبور شكور رشيد رقيب محسن حفيظ وكيل مجيب`)
)

// joinServant joins Abd, an article and a name of God into one word, also where the name
// of God is written first, as a surname (BARI, Abdul). In a name that is cut off, the
// last word may be the beginning of a name of God.
func joinServant(in []Raw, cut bool) []Raw {
	if n := len(in); n > 1 && !cut && isServant(in[n-1]) {
		first := 0
		if isArticle(in[0].Text) {
			first = 1
		}
		if first < n-1 && followsServant(in[first], first > 0 || articled[in[n-1].Text]) {
			in = append(slices.Clone(in[first+1:]), in[first])
		}
	}
	out := in[:0:0]
	for i := 0; i < len(in); i++ {
		if !isServant(in[i]) || i+1 >= len(in) {
			out = append(out, in[i])
			continue
		}
		j := i + 1
		if j+1 < len(in) && isArticle(in[j].Text) {
			j++
		}
		if !followsServant(in[j], j > i+1 || articled[in[i].Text]) && !(cut && j == len(in)-1 && beginsDivine(in[j])) {
			out = append(out, in[i])
			continue
		}
		head := in[i]
		if head.Consonantal {
			head.Text, head.Rich = "abd", "abd"
		}
		out = append(out, together(head, in[j]))
		i = j
	}
	return out
}

// mayJoin reports whether joinServant or joinPraise may join a word to its neighbour.
func mayJoin(r Raw) bool { return joining[r.Text] || r.Source != "" && isServant(r) }

var joining = func() map[string]bool {
	all := map[string]bool{}
	for _, set := range []map[string]bool{servant, ofGod, faith, articledFaith, bakr} {
		maps.Copy(all, set)
	}
	return all
}()

func isServant(r Raw) bool { return servant[r.Text] || r.Source == "عبد" }

// together writes two words as one.
func together(a, b Raw) Raw {
	return Raw{
		Text: a.Text + b.Text, Rich: a.Rich + b.Rich, Source: a.Source + b.Source,
		Consonantal: a.Consonantal || b.Consonantal,
	}
}

// joinPraise joins a word with "of the faith" (Nour al-Din, Salah Eddine) or "of God"
// (Hayat Ullah, Nasr Allah), which are one given name and as often written as one.
func joinPraise(in []Raw) []Raw {
	out := in[:0:0]
	for _, r := range in {
		n := len(out)
		switch {
		case n > 0 && (ofGod[r.Text] || articledFaith[r.Text]) && isPraised(out[n-1]):
			out[n-1] = together(out[n-1], r)
		case n > 0 && bakr[r.Text] && father[out[n-1].Text]:
			out[n-1] = together(out[n-1], r) // Abu Bakr is one given name
		case n > 1 && faith[r.Text] && isArticle(out[n-1].Text) && isPraised(out[n-2]):
			out = append(out[:n-2], together(together(out[n-2], Raw{Text: "ed", Rich: "ed"}), r))
		default:
			out = append(out, r)
		}
	}
	return out
}

// isPraised reports whether a word may begin such a name: one of its own, not too short.
func isPraised(r Raw) bool { return len(r.Text) >= 3 && !isServant(r) && classify(r) == Core }

var (
	father        = words("abou abu abo aboo")
	bakr          = words("bakr bakar bakarr bacar bacarr baker bkr")
	ofGod         = words("allah ullah oullah ollah ulla")
	faith         = words("din dine deen dien")
	articledFaith = words("uddin uddeen oudine oudin eddin eddine aldin eldin eldine addin addine")
)

func isArticle(s string) bool {
	switch s {
	case "al", "el", "ar", "er", "ur", "as", "es", "us", "an", "en", "ad", "ed", "az", "ez", "oul", "ul", "ou", "l", "r":
		return true
	}
	return false
}

// beginsDivine reports whether a word of two letters or more begins a name of God.
func beginsDivine(r Raw) bool {
	if r.Source != "" || len(r.Text) < 2 {
		return false
	}
	w := respell(r.Text)
	for d := range divine {
		if strings.HasPrefix(d, w) {
			return true
		}
	}
	return false
}

// followsServant reports whether a word is a name of God that Abd goes with; article
// tells that Abd has its article.
func followsServant(r Raw, article bool) bool {
	if r.Source != "" {
		return divineArabic[r.Source]
	}
	w := respell(r.Text)
	return divine[w] || article && afterArticle[w]
}

// respell writes the long vowels and doubled consonants of the English and French
// orthographies alike: hameed and hamid, ghaffour and gafur.
func respell(w string) string { return plainSpelling.Replace(squeeze(w)) }

var plainSpelling = strings.NewReplacer("ee", "i", "oo", "u", "ou", "u", "kh", "k", "gh", "g")

func respelt(list string) map[string]bool {
	m := map[string]bool{}
	for w := range words(list) {
		m[respell(w)] = true
	}
	return m
}

// servantOf gives the name of God in a word that begins with Abd, respelt, or "".
// Abdallah and its like are left out: they are names of their own.
func servantOf(w string) string {
	rest, ok := strings.CutPrefix(w, "abd")
	if !ok || len(rest) < 4 {
		return ""
	}
	for _, v := range []string{"ou", "u", "e", "a", "o", "i", ""} {
		name, ok := strings.CutPrefix(rest, v)
		if !ok {
			continue
		}
		name = respell(name)
		if strings.HasSuffix(name, "lah") || strings.HasSuffix(name, "lahi") {
			return ""
		}
		if divine[name] {
			return name
		}
		if name != "" && (name[0] == 'l' || name[0] == 'r') && (divine[name[1:]] || afterArticle[name[1:]]) {
			return name[1:]
		}
	}
	return ""
}

// beginsServant reports whether letters are Abdou, Abdoul and the like, and the beginning of
// the name of God in a word that begins with Abd. Abd alone would take Abdallah for Abdelaziz.
func beginsServant(cut, whole string) bool {
	if !strings.HasPrefix(cut, "abd") {
		return false
	}
	name := servantOf(whole)
	for n := len("abdu"); n < len(cut) && name != ""; n++ {
		if servant[cut[:n]] && strings.HasPrefix(name, respell(cut[n:])) {
			return true
		}
	}
	return false
}

// calledBy gives the skeletons, in all readings, of the name of God in a word that
// begins with Abd, or of the rest of a Yoruba or Igbo compound name, or nil.
func calledBy(r Raw) (out []string) {
	name := servantOf(r.Text)
	if strings.HasPrefix(r.Source, "عبد") {
		name = strings.TrimPrefix(strings.TrimPrefix(r.Text, "abd"), "al")
	}
	if name == "" && r.Source == "" {
		_, name = cutCompound(r.Text)
	}
	if name == "" {
		return nil
	}
	for _, s := range soundsOf(name, r.Consonantal) {
		out = append(out, skeletonOf(s))
	}
	return out
}

// otherServant reports whether two words are servants of God by two of his names.
func otherServant(a, b *Token) bool {
	return a.Called != nil && b.Called != nil && strings.HasPrefix(a.Text, "abd") && strings.HasPrefix(b.Text, "abd") &&
		!slices.ContainsFunc(a.Called, func(s string) bool { return slices.Contains(b.Called, s) })
}
