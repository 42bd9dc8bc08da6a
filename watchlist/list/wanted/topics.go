package wanted

import (
	"regexp"
	"strings"
	"sync"
)

// harmlessTopic matches folded words that begin with one of the topics below.
var harmlessTopic = compileTopics(whereaboutsTopics, conductTopics, personTopics, fileTopics)

// compileTopics makes one pattern of lists of patterns, in which * stands for any ending of a word. These patterns are long, and
// only imports need them, so each is compiled at its first use and not when the program starts.
func compileTopics(lists ...string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp {
		topics := strings.Join(strings.Fields(strings.Join(lists, ", ")), " ")
		return regexp.MustCompile(`^(?:` + strings.NewReplacer("*", `\pL*`, ", ", "|").Replace(topics) + `)(?: |$)`)
	})
}

// These are the topics of remarks on a person who is still wanted.
const (
	whereaboutsTopics = `vu, vue, vus, apercu*, repere*, localis*, observe*, reside*, residant, habite*, vit, vivrait, vivant, domicil*,
		demeur*, adresse*, base, basee, install*, heberg*, loge, logee, logerait, cache*, retranch*, sejourn*, frequent*, circul*,
		deplace*, voyage, voyagerait, navette*, transit*, passe, passee, passerait, passage*, travers*, franchi*, entre (au|en|le),
		entree, arriv*, parti, partie (en|pour|au), quitt*, fui, enfui*, echapp*, replie*, mobile, itinera*, originaire, natif, native,
		quartier, village, route, serait (a|au|aux|en|dans), trouverait, derniere?, sorti du territoire, sortie du territoire,
		susceptible, pourrait, peut, tenter*, seen, sight*, spott*, lives?, living, resid*, address, stays?, staying, hid*, frequents,
		travels, travell*, traveled, moves, moved, relocat*, cross*, fled, left (for|the), believed, thought, reported to (be|have),
		said to, last, may, might, likely, possibly, based, whereabouts, vist[oa], avistad*, mora, vive, morada, fugi*, huy*, viaja,
		desloca*, circula, localizad*, ultim*, شوهد*, يقيم, تقيم, يسكن, يتنقل, يتواجد, يتردد, مقيم*, يوجد في, غادر*, souvent,
		regulierement, habitu*, often, usually, regularly, frequently, costuma, suele, (aurait|a) (un|une|des|deux|trois),
		has (a|an|two|three|several), tem, tiene, epouses, wives`

	conductTopics = `oper*, organis*, recrut*, rabat*, convo(ie|y)*, transporte, transporterait, achemin*, encaiss*, collect*, percoit,
		percu, factur*, demande*, financ*, fourni*, fabriq*, falsifi*, construi*, achete*, vend, vendrait, loue*, possed*, proprietaire*,
		dispose*, detient, dirige*, gere*, coordon*, pilot*, conduit (un|une|souvent), conduirait, roule*, utilis*, usage, emploie,
		employ*, travail*, agit, agirait, prepar*, planifi*, promet*, propose*, escroq*, menace*, exploite (un|une|des), specialis*,
		charge, chargee, responsable*, chef*, tete, bras, lieutenant, membre*, appartien*, lie, liee, liens?, associ*, affili*, contact*,
		relation*, collabor*, impliq*, particip*, soupconn*, suspect*, cite, citee, denonc*, design*, nomme*, mentionn*, reconnu*,
		connu*, identifi*, repute*, consider*, recidiv*, antecedent*, defavorabl*, tres, fait passer, presente comme, dit, dite, actif,
		active, activ*, reseau*, filiere*, depart*, convoi*, tarif*, prix, mode, modus, annonce*, organiz*, arrang*, recruit*,
		transports, transported, smuggl*, traffic*, charges, receiv*, facilitat*, forg*, suppl*, provid*, procur*, sells, buys, builds,
		owns, owned, owner, runs, leads, leader, heads, manages, controls, coordinat*, captain*, drives, rides, uses, used, using, works,
		worked, poses, claims, pretends, promis*, lures, targets, advertis*, harbours, keeps, link*, connect*, related, involv*,
		implicat*, named, known, member, partner, repeat, previous, helped, assisted, changed, changes, change, agent, a[ck]?tua, usa,
		utiliza*, organiza*, recluta*, angaria*, capta, cobra, trabalha, trabaja, possui, posee, don[oa], dueno, proprietari*,
		propietari*, conduz, conduce, ligad*, ligac*, vincul*, relacion*, envolv*, conhecid*, conocid*, referenciad*, indiciad*, citad*,
		dedica*, encargad*, lider*, jefe, reincid*, ينشط, ينظم, يستعمل, يستخدم, يملك, يعمل, يقود, صاحب, مالك, معروف*, رئيس, عضو, سوابق,
		recoit, prend, takes, \pL+recidiv*, mele, tient, fcfa, cfa, offence, aide*, sert, assure*, cherche, connait, knows,
		deja condamnee?, previously convicted`

	personTopics = `cicatri*, balafr*, tatou*, scarifi*, taille, teint, corpulen*, mince, maigre, gros*, grand, grande, petit, petite,
		elanc*, trapu*, costaud, forte?, barb*, moustach*, chauve, calviti*, cheveu*, crane, rase, dread*, lunette*, dents?, oeil, yeux,
		borgne, boite, boiteu*, claudi*, begai*, begu*, gaucher, amput*, handicap*, signes?, porte, porteur, porteuse, porterait, vetu*,
		parle*, accent, illettr*, age, agee, ans, nee? (le|en|a|vers), marie*, celibat*, polygam*, pere de, mere de, fils, jumeau*, surnom*, alias,
		appel*, pseudo*, orthograph*, identite*, faux, fausse*, danger*, arme*, violen*, agress*, mefian*, pruden*, attention, risque*,
		accompagne, accompagnee, ancien, ancienne, ex, retraite*, profession, pecheur*, mareyeu*, commercant*, chauffeur*, mecanicien*,
		menuisier*, charpentier*, tailleur*, macon, cultivateur*, eleveur*, marabout*, gerant*, boutiqu*, restaura*, coiffeu*, taxi*,
		marin, militaire, societe, marche, double, titulaire, scar*, tattoo*, tall, short, slim, stout, heavy, dark, fair, light,
		complexion, build, height, beard*, bald, hair, dyed, glasses, limp*, stammer*, tooth, teeth, marks?, handed, wears, speaks,
		fluent, aged, born, married, nickname*, aka, also, goes by, called, spel*, false, fake, caution, approach, carries, former,
		retired, fisher*, trader, driver, business*, dual, holds, holder, son of, described, tatua*, fala, habla, alt[oa], coxe*,
		perigos*, peligros*, armad*, pescador*, comerciante, casad*, nascid*, nacid*, alcunha, apod*, خطير*, مسلح*, ندبة, يتحدث, ملقب,
		يلقب, صياد, تاجر, سائق, متزوج*`

	fileTopics = `passeport*, cni, carte, piece, papiers, permis, visa, document*, photo*, empreinte*, tel, telephon*, numero*,
		joignable, whatsapp, facebook, tiktok, compte, vehicul*, moto, voiture, immatric*, plaque, voir, cf, source*, selon, confirm*,
		verifi*, precis*, complet*, corrig*, rectifi*, modifi*, ajout*, nouveau, nouvel*, inchang*, priorit*, urgent*, aviser, prevenir,
		informer, alerter, appeler, signal*, fiche, fichee, vise, visee, cible*, surveill*, suivre, enquete en cours,
		recherches? en cours, confondre, naissance, date de naissance, filiation, ras, neant, rien a signaler, passport*, id, card,
		fingerprint*, phone*, number*, vehicle*, car, plate, see, refer, according, intel*, added, listed, requested, correct*,
		unconfirmed, unverified, new, inform, notify, alert, call, monitor, under investigation, investigation ongoing, dob, passaporte*,
		pasaporte*, telefon*, telemovel, foto*, ver, avisar, هاتف, جواز, صورة, يرجي, يرجى, transmis par, information from,
		renseignement*`
)
