package wanted

import "testing"

func TestReasonsAreReadByAllowList(t *testing.T) {
	check(t, ReadOffence, map[Meaning]string{
		Neutral: `Trafic illicite de migrants | Association de malfaiteurs | Faux et usage de faux | Aide au séjour irrégulier | Vol |
			Organisation de départs clandestins | Trafic ayant causé la disparition de 30 personnes | Subornation de témoin | Passeur |
			Migrant smuggling | Child trafficking | Obtaining money by false pretences | Auxílio à imigração ilegal | Burla qualificada |
			Mise en danger de la vie d'autrui | Mandat d'arrêt 12/26 | تهريب المهاجرين`,
		Unknown: "Émigration clandestine | Irregular migration",
		Doubtful: `Porté disparu | Recherche dans l’intérêt des familles | Aide au retour | Assistance consulaire | Traitement médical |
			Disparition lors d'un transport de migrants | Abandonné par un passeur | Épouse d'un homme recherché pour trafic | Code 12 |
			Lost at sea | Family tracing | Trafficking victim | Risk of trafficking | Traffic accident | Kidnapped | Overstay |
			Procurado pela família | Doente mental | Séjour irrégulier | Tentative d'émigration`,
	})
}
