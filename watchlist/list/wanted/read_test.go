package wanted

import (
	"strings"
	"testing"
)

func check[T comparable](t *testing.T, read func(string) T, want map[T]string) {
	t.Helper()
	for meaning, texts := range want {
		for text := range strings.SplitSeq(texts, "|") {
			if got := read(strings.TrimSpace(text)); got != meaning {
				t.Errorf("%q is %v, want %v", text, got, meaning)
			}
		}
	}
}

func TestLabelsAreReadByAllowList(t *testing.T) {
	check(t, ReadLabel, map[Meaning]string{
		Neutral:   "Marié | célibataire",
		Offender:  "Capitaine de pirogue | Présumé organisateur | Passeur de migrants | Arguido | Migrant smuggler",
		Sought:    "En fuite en Espagne | Non exécuté | Toujours recherché | Still at large | مطلوب",
		Unknown:   "Cuisinier | V | 2 | Passeur ? | À entendre | Suspect entendu | Majeur",
		Doubtful:  "Épouse du passeur | Ancien passeur | Passeur (mineur) | Victime devenue recruteuse | On bail",
		Over:      "Arrêté le 3 mai | Mandat levé | Non recherché | Passeur arrêté | Falecido | N'est plus recherché",
		Protected: "Plaignante | Mineur non accompagné | Victime présumée | Candidat au départ | Testigo | ضحية",
	})
}

func TestTitlesAreReadByAllowList(t *testing.T) {
	check(t, ReadTitle, map[Meaning]string{
		Neutral: `Feuil1 | Liste de mars 2027 | Brigade de Ndangane | Situation arrêtée au 30 juin | THE GAMBIA POLICE FORCE | Sénégalais |
			Division nationale de lutte contre le trafic de migrants | Un Peuple - Un But - Une Foi | RÉGION DE MATAM`,
		Offender:  "II. RABATTEURS | Registre des mandats d'arrêt",
		Sought:    "Individus recherchés pour trafic de migrants | Liste des passeurs recherchés, arrêtée au 3 mai | لائحة المطلوبين",
		Unknown:   "Participants | Occupants de la pirogue | Brigade de Joal - personnes auditionnées | Divers",
		Doubtful:  "Passeurs et victimes | Archives | Personnes recherchées par leur famille | Suspects entendus | Anciens passeurs",
		Over:      "Personnes interpellées (ne plus rechercher) | CESSATIONS DE RECHERCHES | Mandats exécutés",
		Protected: "B. VICTIMES | Liste des migrants débarqués | List of rescued persons | Testemunhas",
	})
}

func TestRemarks(t *testing.T) {
	check(t, ReadRemark, map[Meaning]string{
		Neutral: `Cicatrice au front | A convoyé 80 migrants | Cousin arrêté en mai ; toujours recherché | Évadé | Vu près de Mbour |
			Porte une arme à feu | Fils de feu Modou | En cas d'arrestation aviser le parquet |
			Soupçonné de recruter | Believed to be in Mali | Identité à vérifier | Ahmed is his driver |
			Boite. Tél. éteint |
			Ramené en mai ; toujours recherché`,
		Doubtful: `Serait mort en mer | Son frère a été arrêté | Victime de traite | Mineur | Mandat retourné | Purge sa peine à Thiès |
			Arrêté en mai ; son frère est toujours recherché | S'est présenté à la brigade`,
		Unknown: `Pris le 4 mai avec son passeport | Intercepted at Aflao | Épouse du passeur | Homonyme | Derrière les barreaux |
			Pêcheur à Joal ; gardé chez nous | Take off list | أحيل إلى العدالة`,
		Over: "Arrêté le 12/11 | DCD | † | Mandat levé | Remanded at Mile 2 | Évadé, arrêté le 3 juin | Detenido el 2/12",
	})
	check(t, ReadAside, map[Meaning]string{Neutral: "tôlier | Baye Zal | domicilié à Pata", Unknown: "ramené de Dakhla"})
	check(t, SearchText, map[Meaning]string{Neutral: "Arrêtée la présente liste à huit noms | Prepared by the registry", Over: "Décédé"})
	check(t, ReadCaseText, map[Meaning]string{
		Neutral:  "Trafic ayant entraîné la mort | Traite de mineurs | Arrêté n° 12 | Arrestation | Mandat d'arrêt 12/26",
		Doubtful: "Mandat 12/26 (levé) | Victime de traite | Ne plus rechercher",
	})
}

func TestHeaders(t *testing.T) {
	check(t, ReadHeader, map[Column]string{
		Other: "Juridiction | Validité du visa", Details: "Profession | Situation matrimoniale | Domicile", Validity: "Fin de validité",
		Remarks: "Obs. | Remarks", Labels: "Suite donnée | Implication",
		Endings: "Date de mainlevée | Arrêté (O/N)", Searches: "Recherché ?", Victims: "Partie civile | Nombre de victimes",
		Sensitive: "Tribe | Ethnie",
	})
}
