package wanted

import (
	"regexp"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

// These are patterns of folded words, as compileTopics takes them. The lists of offences have no passive participle, such as
// "trafficked", because that is said of the victim.
const (
	smugglingTopics = `trafics?, trafico, traffic (de|d|illicite), trafficking, traite, trata, smuggling, contreband*, contraband*,
		convoyage, rabattage, passage (en bande|clandestin|de migrants), proxenet*, lenocinio, pimping, esclavage, slavery, escravi*,
		exploitation, exploracao, explotacion, travail force, forced labou?r, trabalho forcado, harbou?ring, aliciamento, favorecimiento,
		tip, som, تهريب, اتجار, متاجر*`

	crimeTopics = `faux, fausses?, fals*, forgery, forging, forged, fake, uttering, fraud*, contrefa*, contrafa*, counterfeit*,
		usurpa(tion|cao|cion), impersonation, escroqueries?, burla, estafa, estelionato, scam*, deception, abus, abuso, abuse,
		breach of trust, blanchiment, laundering, branqueamento, lavagem, blanqueo, corrup*, bribery, suborn*, concussion, detournement,
		embezzlement, peculato, extor[st]*, chantage*, blackmail, racket*, vols?$, vols? (a main|aggrav*|qualifi*|avec|en|de|d|et|simple),
		theft, stealing, larceny, robbery, burglary, housebreaking, cambriolage, braquage, roubo, furto, robo, hurto, assalto, recel,
		recep?tacao, stolen (goods|property), meurtres?, assassinat*, asesinato, homicid*, murder, manslaughter, empoisonnement, viols?,
		rape, violacao, estupro, defilement, violences?, violencia, agress(ions?|ao), assault, coups et blessures, cbv, bodily harm,
		wounding, ofensas?, tortur[ea], enlevement, sequestration, sequestro, secuestro, rapto?, kidnapping, abduction, prise d otages?,
		mise en danger, endanger(ing|ment), menaces de mort, incendie (volontaire|criminel), arson, terroris*, pirat*, piracy, rebellion,
		treason, trahison, espion*, genocid*, war crimes?, crimes? (de guerre|contre|against|contra|organi*), organi[sz]ed crime,
		criminalite, cybercri*, (associa*|organi*) crimin*, criminal (associa*|organi*), bande organisee, conspira*, complot, complicite,
		cumplicidade, abetting, stupefiants?, estupefacientes?, drogues?, drogas?, drugs?, narcotics?, cocain*, chanvre, cannabis,
		armes?, armas?, firearms?, weapons?, braconnage, poaching, peche illegale, illegal fishing, pesca ilegal, evasion, evasao,
		escape from, perjury, mandats? d (arret|amener), arrest warrant, warrant of arrest, mandados? de (captura|detencao|prisao),
		associations? de malfaiteurs?, red notice, notice rouge, تزوير, احتيال, نصب, قتل, سرق*, ارهاب, مخدرات, غسل, غسيل, تبييض, عصاب*, اشرار`

	// A helpingTopic is an offence only before a crossingTopic: "aide au séjour irrégulier", but not "aide au retour".
	helpingTopics = `aide, aiding, assist(ing|ance), auxilio, ayuda, favorec*, facilit*, organi*, convoy*, recrutement, recruit(ing|ment),
		recrutamento, angariacao, captacion, transport, transporte de, transport(ing|ation), reseau, filiere, rede, promo*, incit*,
		financ*, hebergement, provoc*, procuring, تنظيم, تسهيل`
	crossingTopics = `(e|im|in|i)?migra*, clandestin*, irregul*, il+egal*, il+icit*, unlawful, sejour, entree, entry, departs?,
		departures?, voyages?, viage*, traversees?, travessias?, crossings?, journeys?, passages?, convois?, pirogues?, candidats,
		embarque*, backway, هجر*, مهاجر*, رحلات`

	// notAccusedTopics make the person a victim or witness of the offence, wherever they stand.
	notAccusedTopics = `victime?, vic?tima, temoin, witness, testemunha, testigo, plaignante?, complainant, survivor, disparue?, missing,
		desaparecid[oa], a proteger, at risk, em risco, vulnera*, interet des familles, retour volontaire, voluntary return,
		retorno voluntario, humanita*, مفقود*`
	// circumstanceTopics do so when they stand before the offence.
	circumstanceTopics = `dispar*, desaparec*, disappear*, fugue*, runaway, victim*, vic?timas, temoi*, witnesses, testemunhas, risques?,
		risk, risco, protec*, secour*, sauve*, rescue*, rescape*, resgat*, plainte, queixa, denonc*, audition, entendre, entendue?, subi,
		fuit, fleeing, lost, perdue?, sans nouvelles, pas, non, not, aucune?, sem, nao`
)

var (
	offenceTopic      = compileTopics(smugglingTopics, crimeTopics)
	helpingTopic      = compileTopics(helpingTopics)
	crossingTopic     = compileTopics(crossingTopics)
	notAccusedTopic   = compileTopics(notAccusedTopics)
	circumstanceTopic = compileTopics(circumstanceTopics)
	// tampering matches the folded offences that have a witness in their name.
	tampering = lazyregexp.New(`subornation de temoins?|witness (tampering|intimidation)`)
	// migration matches the folded name of irregular migration as such.
	migration = lazyregexp.New(`^((irregular|illegal|clandestine) )?((e|im|in|i)?migra(tion|cao|cion)|backway)\b`)
)

// ReadOffence reads the reason for which a person is listed, by allow-list. It returns Neutral for a known offence, and else
// Doubtful. Irregular migration as such is Unknown, because offices file smugglers under it too.
func ReadOffence(text string) Meaning {
	text = tampering.ReplaceAllString(cell.Fold(text), "subornation")
	words := splitWords(text)
	at := findOffence(words)
	switch {
	case ReadCaseText(text) != Neutral, MentionsNotAccused(text):
		return Doubtful
	case at == len(words) && migration.MatchString(text):
		return Unknown
	case at == len(words), findFirst(loadPhrases().classify(text)) == relative:
		return Doubtful
	}
	return Neutral
}

// MentionsNotAccused reports whether a reason has words for somebody who is missing, at risk, a victim or a witness.
func MentionsNotAccused(text string) bool {
	words := splitWords(text)
	return findTopic(words, notAccusedTopic()) < len(words) || findTopic(words, circumstanceTopic()) < findOffence(words)
}

// findOffence returns the index of the first word that names an offence or a role in one, or len(words).
func findOffence(words []string) int {
	first := findTopic(words, offenceTopic())
	if at := findTopic(words, helpingTopic()); at+findTopic(words[at:], crossingTopic()) < len(words) {
		first = min(first, at)
	}
	// A role counts only as the subject: "abandonné par un passeur" is said of a passenger.
	classes := loadPhrases().classify(strings.Join(words, " "))
	if findFirst(classes) == offender {
		return 0
	}
	return first
}

// findTopic returns the index of the word at which a topic first begins, or len(words).
func findTopic(words []string, topic *regexp.Regexp) int {
	for i := range words {
		if topic.MatchString(strings.Join(words[i:min(len(words), i+maxPhraseWords)], " ")) {
			return i
		}
	}
	return len(words)
}
