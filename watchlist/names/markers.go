package names

import "strings"

// partKind says what the words behind a marker, or between brackets or quotes, are.
type partKind uint8

const (
	// partNickname stands in the place of the given names: dit Vieux.
	partNickname partKind = iota + 1
	// partAlias is a nickname or a whole other name: alias Moussa Keita.
	partAlias
	// partSurname stands in the place of the surname: épouse Ndiaye, née Diop.
	partSurname
	// partAside stands between brackets without a marker and may be any of these.
	partAside
)

// markers are the folded phrases that introduce another name, in French, English and Portuguese.
// These lists and those of titles below are model-written from common usage.
var markers = phrases(map[partKind]string{
	partNickname: `dit, dite, dits, surnomme, surnommee, surnom, appele, appelee, called, nicknamed, nickname,
		dito, dita, vulgo, alcunha, de alcunha, apelidado, apelidada`,
	partAlias: `alias, aka, a k a, fka, f k a, known as, also known as, otherwise known as, popularly known as, formerly,
		formerly known as, connu sous, connue sous, connu sous le nom de, connue sous le nom de, se disant, x se disant,
		conhecido por, conhecida por, conhecido como, conhecida como, tambem conhecido por, tambem conhecida por,
		tambem conhecido como, tambem conhecida como, mais conhecido por, mais conhecida por, tcp, t c p`,
	partSurname: `epouse, epouse de, ep, eps, epse, espe, epoux, ex epouse, nee, ne, veuve, veuve de, vve, vv, divorcee, mariee,
		nom de jeune fille, nom dusage, born, maiden name, married name, married, married to, wife of, spouse, spouse of, widow,
		widow of, nascida, nascido, casada, casada com, esposa, esposa de, viuva, viuva de, de solteira, nome de solteira`,
})

// maxMarkerWords is the number of words of the longest marker.
const maxMarkerWords = 5

// markersOrNames are markers that people also bear as names: Aka in Côte d'Ivoire, Nee in Ghana.
var markersOrNames = words("aka alias ne nee born dito dita")

// placeholders fill a field of a document whose holder has no surname or no given name.
var placeholders = words(`fnu lnu nfn nln nmn snp xx xxx xxxx xxxxx xxxxxx unknown unk none noname inconnu inconnue neant
	desconhecido desconhecida`)

// titles are forms of address, ranks and offices that nobody bears as a name. Those that are also
// given names of the region (Cheikh, El Hadji) are honorifics, see Class.
var titles = words(`mr mrs ms miss mister madam monsieur madame mademoiselle mme mlle melle sieur feu feue
	sr sra srta senhor senhora dr dra doctor docteur doutor doutora prof professor professeur professora
	engr engineer ingenieur engenheiro engenheira barrister esq phd maitre
	honorable honourable excellence excellency excelencia hrh senator senateur senador depute deputado
	ambassador ambassadeur embaixador minister ministre ministro president presidente governor gouverneur comrade camarade
	rev revd reverend reverendo evangelist evang prophetess deaconess
	archbishop monseigneur mgr father soeur sister brother
	maulavi mawlawi maulvi moulvi mawlavi maulawi ustaz ustaze ustadh oustaz oustaze oustadh
	brigadier brig colonel lieutenant lieut lt tenente capt capitao cne commandant
	comandante cdt cmdr maj sargento sgt corporal caporal cpl adjudant adjt admiral amiral almirante
	commissaire commissioner comissario inspecteur inspector inspetor insp superintendent supt rtd retd
	chief chefe otunba ogbuefi regulo`)

// leadingTitles are titles where they stand before a whole name, and names elsewhere: Nana is a
// chief in Ghana and a family in Burkina Faso.
var leadingTitles = words(`nana nii naa togbe togbui torgbui osagyefo oba obong olori igwe eze ozo lolo emir sarki sultan lamido
	alkalo seyfo naba naaba prince princess princesse king sir lady lord dame dom dona late high paramount
	mallam malam mal alhaja hajia hajiya hadjia goni marabout pastor bishop elder abbe pere frere padre frei irma irmao
	major col gen hon eng barr amb sous sub
	pasteur apostle apotre prophet prophete deacon mufti
	general coronel captain capitaine commander sergeant sergent marechal constable chef`)

// notable holds every word that may give a name another reading than the written one; a marker is
// there by its longest word.
var notable = func() map[string]bool {
	all := map[string]bool{}
	for _, set := range []map[string]bool{placeholders, titles, leadingTitles} {
		for w := range set {
			all[w] = true
		}
	}
	for phrase := range markers {
		longest := ""
		for w := range strings.FieldsSeq(phrase) {
			if len(w) >= len(longest) {
				longest = w
			}
		}
		all[longest] = true
	}
	return all
}()

// phrases maps each of the comma-separated phrases to its kind.
func phrases(lists map[partKind]string) map[string]partKind {
	out := map[string]partKind{}
	for kind, list := range lists {
		for phrase := range strings.SplitSeq(list, ",") {
			out[strings.TrimSpace(phrase)] = kind
		}
	}
	return out
}
