package access

import (
	"fmt"

	"vigie/api/client"
)

// doubt is the code of a warning, and its texts with a place for the name.
type doubt struct{ code, fr, en, pt string }

var (
	newPost = doubt{
		code: "new_post", fr: "Le poste « %s » est nouveau.", en: `The post "%s" is new.`, pt: "O posto «%s» é novo.",
	}
	newService = doubt{
		code: "new_service", fr: "Le service « %s » est nouveau.", en: `The service "%s" is new.`, pt: "O serviço «%s» é novo.",
	}
	noRule = doubt{
		code: "no_rule",
		fr:   "Le service « %s » n’a pas de règle de partage et échappe aux limites. Donnez-lui-en une, ou corrigez ses comptes et clés.",
		en:   `The service "%s" has no sharing rule, and escapes the limits on others. Give it a rule, or correct its accounts and keys.`,
		pt:   "O serviço «%s» não tem regra de partilha e escapa aos limites. Dê-lhe uma regra, ou corrija as suas contas e chaves.",
	}
	likeHost = doubt{
		code: "like_host",
		fr:   "« %s » s’écrit comme le service qui gère Vigie, sans en avoir les droits. Videz ou changez le service de ses comptes.",
		en:   `"%s" reads like the service that runs the cluster, but lacks its rights. Empty or change the service of its accounts.`,
		pt:   "«%s» escreve-se como o serviço que gere o Vigie, sem ter os seus direitos. Apague ou mude o serviço das suas contas.",
	}
	unusedService = doubt{
		code: "unused_service",
		fr:   "Personne ne travaille encore pour « %s », que nomme une règle de partage.",
		en:   `Nobody works for "%s" yet, which a sharing rule names.`,
		pt:   "Ainda ninguém trabalha para «%s», que uma regra de partilha nomeia.",
	}
	noRights = doubt{
		code: "no_rights",
		fr:   "Le rôle « %s » ne donne aucun droit. Un programme qui tient une liste prend le rôle « keeper » ; un pays se jumelle.",
		en:   `The role "%s" grants nothing. A program that keeps a list takes the role "keeper"; a partner country is paired.`,
		pt:   "A função «%s» não dá nenhum direito. Um programa que gere uma lista usa a função «keeper»; um país é emparelhado.",
	}
	twoSpellings = doubt{
		code: "two_spellings",
		fr:   "Les règles de partage écrivent « %s » de plusieurs façons, qui restent des services distincts. Gardez-en une seule.",
		en:   `The sharing rules spell "%s" in several ways, which stay separate services. Keep one spelling.`,
		pt:   "As regras de partilha escrevem «%s» de várias formas, que continuam a ser serviços distintos. Mantenha só uma.",
	}
)

// newWarning words a doubt about a name, and suggests the nearest of the candidates.
func newWarning(d doubt, name string, candidates []string) client.OfficeWarning {
	advice := client.Advice{Fr: fmt.Sprintf(d.fr, name), En: fmt.Sprintf(d.en, name), Pt: fmt.Sprintf(d.pt, name)}
	nearest := findNearest(name, candidates)
	if nearest != "" {
		advice.Fr += " Vouliez-vous dire « " + nearest + " » ?"
		advice.En += ` Did you mean "` + nearest + `"?`
		advice.Pt += " Queria dizer «" + nearest + "»?"
	}
	return client.OfficeWarning{Code: d.code, Name: name, Nearest: nearest, Advice: advice}
}
