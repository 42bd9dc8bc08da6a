package wanted

import "sync"

// class is what a phrase says.
type class uint8

const (
	unknownWord    class = iota
	filler               // is an article, a preposition or a number
	neutral              // says nothing about a person, or holds an alarming word in a harmless sense
	office               // begins the name of an office, a place or a case
	offender             // is a role in an offence
	sought               // says that the person is being looked for
	inForce              // says that a measure exists or holds
	over                 // says that the search is over
	mayBeOver            // often means so
	protected            // is a victim, migrant or witness
	protectedGroup       // is several of them, of whom a remark on a smuggler often speaks
	mayBeProtected       // hints at one, or at a child
	relative             // is somebody around a case
	negation             // turns the next words round
)

var loadPhrases = sync.OnceValue(func() phrases {
	p := phrases{}
	p.add(filler, fillerWords)
	p.add(neutral, neutralWords)
	p.add(office, officeWords)
	p.add(offender, offenderWords)
	p.add(sought, soughtWords)
	p.add(inForce, inForceWords)
	p.add(over, overWords)
	p.add(mayBeOver, mayBeOverWords)
	p.add(protected, protectedWords)
	p.add(protectedGroup, protectedGroupWords)
	p.add(mayBeProtected, mayBeProtectedWords)
	p.add(relative, relativeWords)
	p.add(negation, negationWords)
	return p
})

const (
	fillerWords = `de, du, des, le, la, les, un, une, et, ou, en, au, aux, sur, sous, dans, par, pour, avec, ce, cet, cette, ces,
		qui, est, sont, été, il, elle, ils, déjà, depuis, entre, vers, the, of, and, or, in, on, at, as, by, for, to,
		from, with, is, are, was, were, has, have, been, he, she, now, already, since, currently, actuellement, do, da,
		dos, das, em, na, nos, nas, por, para, com, foi, já, os, ao, del, el, los, las, al, ha, sido, fue, nº, nb, ii,
		iii, iv, vi, vii, viii, ix, bis, er, في, من, عن, على, إلى, تم, لدى, طرف, présumé/e/s/es, alleged, presumed,
		suspected, probable, potential, potentiel/le/s/les, présum/ido/ível, presunt/o/a/os/as, supposé/e/s,
		principal/e/es, principaux, main, simple, activement, toujours, encore, still, ainda, todavía, très, most`

	neutralWords = `liste/s, list/s, lista/s, listado, listagem, relação, relación, état, tableau, table, tabela, tabla, registre,
		register, registo, registro, répertoire, fichier, fiche/s, ficha/s, file/s, base, données, data, dados, datos, database, sheet,
		feuil, feuille, folha, planilha, hoja, classeur, onglet, export, import, extrait, extract, query, rapport, report, bulletin,
		annexe, annex, anexo, page, suite, continued, copie, copy, version, édition, edition, mise, jour, maj, update/d, actualisé/e,
		atualizad/a/o, actualizad/a/o, situation, point, récap, récapitulatif, synthèse, summary, total, nominatif, nominative, nominal,
		général/e, complet, complète, complémentaire, additif, ajout/s, nouveau/x, nouvelle/s, new, novo/s, nuevo/s, officiel/le,
		official, final/e, personne/s, individu/s, intéressé/e, person/s, people, individual/s, subject/s, pessoa/s, indivíduo/s,
		persona/s, nom/s, name/s, nome/s, prénom/s, identité, identity, identification, identificação, renseignement/s, information/s,
		details, particulars, personal, civil, signalétique, photo/s, homme/s, femmes, men, women, male/s, female/s, majeur/e/s, adulte/s,
		adult/s, nationaux, étranger/s, foreign/ers, national/e/s, nacional, international/e, régional/e, ressortissant/s, nationalité/s,
		confidentiel/le, confidential, confidencial, secret, restricted, restreinte, reservado, urgent/e/s, priorité, prioritaire/s,
		priority, usage, interne, internal, use, only, diffusion, date/d, objet, réf, référence/s, numéro, tél, téléphone, fax, bp, email,
		catégorie, category, partie, part, lot, série, mensuel/le, monthly, hebdomadaire, weekly, annuel/le, mois, month, mês, année,
		year, ano, semaine, week, trimestre, quarter, semestre, période, period, premier, première, deuxième, second, troisième,
		quatrième, établi/e, édité/e, imprimé/e, printed, generated, janvier, février, mars, avril, mai, juin, juillet, août, septembre,
		octobre, novembre, décembre, january, february, march, april, may, june, july, august, september, october, november, december,
		janeiro, fevereiro, março, abril, maio, junho, julho, agosto, setembro, outubro, novembro, dezembro, enero, febrero, marzo, mayo,
		junio, julio, septiembre, octubre, noviembre, diciembre, jan/v, fév/r, feb, mar, avr, apr, jun, juil, jul, aug, sep/t, oct, nov,
		déc, nord, sud, ouest, north, south, east, west, norte, sul, leste, frontière/s, frontalier/s, border/s, fronteira/s, maritime,
		terrestre, aérien/ne, judiciaire/s, judicial, judiciária, criminal, pénal/e, trafic, traite, smuggling, trafficking, tráfico,
		trata, fraude, documentaire, fraud, illicite, spécimen, test, essai, exercice, dakar, pikine, guédiawaye, rufisque, bargny,
		thiaroye, thiès, mbour, joal, kayar, saint-louis, louga, diourbel, touba, fatick, foundiougne, kaolack, kaffrine, tambacounda,
		kédougou, kolda, sédhiou, ziguinchor, casamance, saloum, matam, podor, dagana, rosso, diama, kidira, bakel, karang, mpack,
		kafountine, elinkine, aibd, banjul, kanifing, brikama, barra, farafenni, basse, gunjur, kartong, amdallai, bissau, bafatá, gabú,
		cacheu, bubaque, nouakchott, nouadhibou, bamako, kayes, conakry, boké, labé, praia, canaries, canarias, tenerife, marié/e,
		célibataire, divorcé/e, polygame, monogame, married, single, divorced, widowed, veuf, veuve, casad/o/a, solteir/o/a, solter/o/a,
		لائحة, قائمة, أشخاص, أسماء, ورقة, جدول, سري, تاريخ, بتاريخ, شهر, سنة, رقم, un peuple, un but, une foi, honneur fraternité justice,
		travail justice solidarité, progress peace prosperity, unidade luta progresso, شرف إخاء عدل, petite côte, trafic/s de/s migrant/s,
		trafic illicite de/s migrant/s, migrant/s smuggling, smuggling of migrant/s, tráfico de migrantes, tráfico ilícito de migrantes,
		tráfico de inmigrantes, traite des personnes, traite des êtres humains, human trafficking, child trafficking, تهريب المهاجرين,
		émigration clandestine, émigration irrégulière, migration irrégulière, immigration clandestine, irregular migration,
		départ/s clandestin/s, voyage/s clandestin/s, par migrant, par passager, par candidat, per migrant, per passenger,
		faux document/s, arrêté/e la présente, arrêté/e le présent, liste arrêtée, état arrêté, situation arrêtée, arrêté/e à la date,
		arrêté n, arrêté no, arrêté ministériel, arrêté interministériel, arrêté préfectoral, arrêté d'expulsion, en cas d'arrestation,
		en cas d'interpellation, en cas de découverte, dès interpellation, if arrested, if found, if located, when arrested,
		si interpellé, si arrêté, entraîné la mort, causé la mort, causing death, menace/s de mort, près de/s, près du, près d, près le,
		près la, arme/s à feu, coup/s de feu, de feu/e, of late, of the late, close to, close associate, pour exécution, à exécuter,
		non identifié/e/s/es, sans domicile, no fixed, classé dangereux, passeport expiré, passport expired, expired passport,
		visa expiré, cni expirée, worksheet, faisant l'objet, message, radio, télégramme, destinataire/s, tous postes, tout poste,
		doyen des juges, cabinet des juges,
		bordereau d'envoi, ampliation/s, territoire, auxílio à imigração ilegal, traite d'enfants, traite des enfants, traite de mineurs,
		dès arrestation, dès son arrestation, par une victime, par un témoin, by a victim, by a witness, passer pour un migrant,
		émis/e/es, délivré/e/s/es, décerné/e/s/es, lancé/e/s, diffusé/e/s, issued, emitid/o/a/os/as, récidiviste/s, notoire/s,
		connu/e/s/es, identifié/e/s/es, dangereux, known, opérant, discrète, operating, pirogue/s, bateau, boat, validité, international/es,
		internationaux, européen, inchangé/e, unchanged, en attente, le naufrage, du naufrage, au naufrage, un naufrage,
		déjà condamné/e en, déjà condamné/e pour, previously convicted, last updated`

	officeWords = `république, republic, república, ministère, ministry, ministério, ministerio, direction, directorate, direção,
		direcção, dirección, division, divisão, département, department, departamento, service/s, serviço/s, gendarmerie, police, polícia,
		guardia, guarda, sûreté, douane/s, customs, commandement, command, comando, comandancia, légion, compagnie, brigade, brigada,
		commissariat, comisaría, esquadra, jefatura, poste, posto, station, antenne, bureau, office, unité, unit, unidad/e, agency,
		headquarters, cour, court, tribunal, juzgado, parquet, cabinet, greffe, procureur, procuradoria, préfecture, gouvernance,
		government, région, região, wilaya, secteur, sector, zone, zona, district, commune, axe, port, aéroport, airport, réseau, network,
		rede, filière, affaire, opération, operação, operación, dnlt, dpaf, dpetv, dic, dgpn, dgsn, bt, sr, tgi, pj, cid, gid, gpf,
		naatip, ucrif, interpol, bcn, cedeao, ecowas, جمهورية, وزارة, إدارة, مديرية, شرطة, درك, محكمة, ولاية, مفوضية, haut commandement,
		مكتب, processo, procédure,
		section de recherches, brigade de/s recherches, immigration department, immigration service, cuerpo nacional, état major,
		brigade des mineurs, ministère de la femme`

	offenderWords = `passeur/s, passeuse/s, convoyeur/s, convoyeuse/s, capitaine/s, organisateur/s, organisatrice/s, rabatteur/s,
		rabatteuse/s, recruteur/s, recruteuse/s, trafiquant/e/s, faussaire/s, facilitateur/s, facilitatrice/s, complice/s, auteur/e/s,
		coauteur/s, suspect/e/s, inculpé/e/s/es, prévenu/e/s/es, accusé/e/s/es, commanditaire/s, cerveau, financier/s, logeur/s,
		logeuse/s, hébergeur/s, intermédiaire/s, démarcheur/s, coxeur/s, proxénète/s, malfaiteur/s, cible/s, smuggler/s, trafficker/s,
		facilitator/s, organiser/s, organizer/s, recruiter/s, captain/s, skipper/s, ringleader/s, forger/s, accomplice/s, accused,
		defendant/s, offender/s, perpetrator/s, target/s, passador/a/es, traficante/s, organizador/a/es, recrutador/a/es, angariador/a/es,
		facilitador/a/es, falsificador/a/es, cúmplice/s, suspeit/o/a/os/as, arguid/o/a/os/as, autor/a/es, capitão, patrón/es,
		captador/a/es, sospechos/o/a/os/as, investigad/o/a/os/as, imputad/o/a/os/as, acusad/o/a/os/as, encausad/o/a/os/as, مهرب/ين/ون,
		متهم/ة/ين/ون, مشتبه, منظم, mis/e/es en cause, co auteur/s, chef/s de réseau, chef du réseau, tête/s de réseau,
		passeur/s de migrants, trafiquant/s de migrants, convoyeur/s de migrants, migrant smuggler/s, human trafficker/s, boat captain/s,
		recruteur/s de candidats, passador/es de migrantes, document fraud, piroguier/s, pilote/s, barreur/s, transporteur/s, guide/s,
		aide capitaine, membre/s du réseau, collecteur/s de fonds, propriétaire/s de la pirogue, propriétaire/s de pirogue, boat owner/s,
		of interest, transporter/s, backway agent/s, dono da canoa, smuggling agent/s, money collector/s`

	soughtWords = `recherché/e/s/es, fugitif/s, fugitive/s, évadé/e/s/es, introuvable/s, wanted, absconded, escaped, outstanding,
		watchlist, stoplist, blacklist, lookout, procurad/o/a/os/as, foragid/o/a/os/as, evadid/o/a/os/as, buscad/o/a/os/as,
		reclamad/o/a/os/as, fugad/o/a/os/as, prófug/o/a/os/as, huid/o/a/os/as, requisitori/a/as/ado/ados, مطلوب/ة/ين/ون, فار/ة/ين,
		هارب/ة/ين, مبحوث, en fuite, en cavale, à rechercher, à arrêter, à interpeller, à surveiller, à localiser, à appréhender,
		à refouler, doit être arrêté/e, doit être interpellé/e, at large, on the run, jumped bail, to be arrested, to be detained,
		watch list, stop list, black list, liste noire, liste de surveillance, liste de veille, em fuga, a monte, en fuga, en busca,
		en búsqueda, busca y captura, paradeiro desconhecido, paradero desconocido, non exécuté/e/s/es, non levé, non arrêté/e/s,
		non interpellé/e/s, non localisé/e/s, non retrouvé/e/s, non appréhendé/e/s, pas encore arrêté/e, pas encore interpellé/e,
		jamais arrêté/e, jamais interpellé/e, not arrested, not yet arrested, not executed, never arrested, por cumprir, não cumprido,
		en cours d'exécution, en attente d'exécution, condamné/e par défaut, condamné/e par contumace, convicted in absentia, حالة فرار,
		non encore interpellé/e/s/es, non encore arrêté/e/s/es, non encore exécuté/e/s/es, absconder/s, fuite, évadé/e de prison,
		évadé/e de la prison, évadé/e de la mac, escaped from custody, escaped from prison, échappé à l'interpellation,
		échappé à l'arrestation, jumped police bail, jumped court bail, jumped administrative bail, skipped bail, parte incerta,
		declared wanted`

	inForceWords = `actif/s, active/s, ativ/o/a/os/as, activ/o/a/os/as, valide/s, valid/o/a, vigente/s, open, ouvert/e/s, current,
		pendente/s, signalé/e/s/es, signalement/s, alerte/s, alert/s, maintenu/e, surveillance, ساري/ة, en cours, en vigueur, in force,
		em vigor, en vigor, em curso, mandat/s d'arrêt, mandat/s d'amener, arrest warrant/s, warrant/s of arrest, warrant issued,
		bench warrant/s, red notice/s, notice/s rouge/s, mandado/s de captura, mandado/s de detenção, orden/es de detención,
		opposition/s de sortie, interdiction/s de sortie, interdit/s de sortie, interdit/s d'entrée, ordre d'arrestation, مذكرة توقيف,
		أمر بالقبض, fiche/s d'attention,
		pending, opposition/s à la sortie, mandat/s, warrant/s, mandado/s, avis, mesure/s, notice/s`

	overWords = `arrêté/e/s/es, interpellé/e/s/es, appréhendé/e/s/es, capturé/e/s/es, détenu/e/s/es, écroué/e/s/es,
		déféré/e/s/es, déferré/e/s/es, incarcéré/e/s/es, emprisonné/e/s/es, extradé/e/s/es, décédé/e/s/es, dcd, défunt/e/s, mort/e,
		noyé/e, tué/e, inhumé/e, enterré/e, feu/e, levé/e/s/es, mainlevée/s, cessation/s, cessé/e/s/es, annulé/e/s/es, rapporté/s,
		révoqué/e/s, retiré/e/s/es, radié/e/s/es, rayé/e/s/es, supprimé/e/s/es, exécuté/e/s/es, clos/e/es, clôturé/e/s/es, classé/e/s/es,
		caduc/s, prescrit/e/s, expiré/e/s/es, inactif/s, inactive/s, acquitté/e/s/es, relaxé/e/s/es, innocenté/e/s/es, blanchi/e/s,
		disculpé/e/s, amnistié/e/s, gracié/e/s, libéré/e/s/es, relâché/e/s/es, arrested, apprehended, captured, caught, detained,
		remanded, jailed, imprisoned, incarcerated, extradited, surrendered, deceased, dead, died, drowned, killed, rip, lifted,
		cancelled, canceled, withdrawn, revoked, rescinded, quashed, vacated, executed, closed, expired, delisted, removed, deleted,
		acquitted, discharged, cleared, exonerated, pardoned, released, dismissed, detid/o/a/os/as, preso/s, presa/s, capturad/o/a/os/as,
		falecid/o/a/os/as, faleceu, morreu, morto/s, morta, arquivad/o/a/os/as, encerrad/o/a/os/as, revogad/o/a/os/as, anulad/o/a/os/as,
		cancelad/o/a/os/as, levantad/o/a/os/as, cumprido/s, absolvid/o/a/os/as, libertad/o/a/os/as, ilibad/o/a, extraditad/o/a,
		inativ/o/a, inactivo, caducad/o/a, retirad/o/a, detenid/o/a/os/as, arrestad/o/a/os/as, encarcelad/o/a, fallecid/o/a/os/as,
		falleció, muert/o/a, cesad/o/a/os/as, cese, archivad/o/a/os/as, sobreseíd/o/a, absuelt/o/a, موقوف/ة/ين/ون, معتقل/ة/ين/ون, اعتقل/ت,
		أوقف/ت, مسجون/ة, سجين, متوفى, متوفي/ة, توفي/ت, مرحوم, ميت, ملغى, ملغاة, ألغي/ت, أفرج, اعتقاله/ا, توقيفه/ا, ne plus,
		cessation/s de/s recherche/s, levée/s de/s recherche/s, no longer wanted, n'est plus recherché/e, n'est plus, ne sont plus,
		ne fait plus, non recherché/e/s/es, pas recherché/e/s/es, ne pas rechercher, fin de/s recherche/s, recherche/s terminée/s,
		recherche/s abandonnée/s, recherche/s cessée/s, recherche/s levée/s, recherche/s annulée/s, cesser les recherches, main levée,
		non lieu, hors de cause, sans suite, mandat de dépôt, sous md, garde à vue, gardé/e à vue, en prison, en détention, à retirer,
		à radier, à supprimer, no longer, not wanted, in custody, in prison, on remand, passed away, nolle prosequi, charges dropped,
		struck out, já não, ya no, sem efeito, sin efecto, en prisión, prisão preventiva, تم القبض, ألقي القبض, قبض عليه/ا, كف البحث,
		لم يعد, interpelé/e/s/es, plus recherché/e/s/es, hors cause, mis/e aux arrêts, trépassé/e, abattu/e, caduque/s, nabbed, set aside,
		off the list, ne pas inscrire, n'intéresse plus, recherche/s satisfaite/s`

	mayBeOverWords = `arrestation/s, interpellation/s, décès, exécution, annulation, radiation, retrait, clôture, écrou,
		déferrement, défèrement, libération, acquittement, incarcération, extradition, détention, prison, gav, md, mac, rebeuss,
		purge/e/ant, condamné/e/s/es, jugés, retrouvé/e/s/es, expulsé/e/s/es, refoulé/e/s/es, abandonné/e/s/es, terminé/e/s/es,
		soldé/e/s/es, réglé/e/s/es, résolu/e/s/es, régularisé/e/s, suspendu/e/s/es, archive/e/s/es/d, obsolète, erreur, doublon,
		innocent/e, disparu/e/s/es, dépouille, obsèques, funérailles, repenti/e/s, death, custody, jail, bail/ed, convicted, sentenced,
		serving, deported, found, dropped, discontinued, resolved, settled, suspended, recalled, void, error, mistake/n, duplicate,
		missing, buried, funeral, óbito, morte, falecimento, detenção, prisão, cadeia, condenad/o/a/os/as, solto, liberdade,
		expuls/o/a/ado/ada, suspens/o/a, desaparecid/o/a/os/as, extint/o/a, detención, prisión, cárcel, fallecimiento, defunción,
		sobreseimiento, baja, وفاة, سجن, إلغاء, براءة, إفراج, سراحه/ا, liberté provisoire, en liberté, contrôle judiciaire,
		maison d'arrêt, camp pénal, bracelet électronique, s'est présenté/e, s'est livré/e, s'est constitué/e, s'est rendu/e aux,
		s'est rendu/e à la, remis/e aux, remis/e à la, au parquet le, conduit/e au parquet, présenté/e au, mis/e à la disposition,
		sous les verrous, a été jugé/e, jugé/e le, a péri, perdu la vie, rappelé/e à dieu, corps repêché, ne pas inquiéter,
		identité usurpée, date of arrest, arrest date, date arrest, under arrest, handed over, turned himself, turned herself,
		gave himself, picked up, mile 2, mile two, entregou se, en libertad, disposición judicial, anciennement recherché/e/s/es,
		formerly wanted, previously wanted, par leur/s famille/s, par sa famille, intérêt des familles, découvert/e/s/es, écarté/e/s/es,
		neutralisé/e/s, reconduit/e/s, laissé/e/s/es libre/s, a été pris/e, aux mains de, entre les mains de, de la liste, from the list,
		da lista, police cell, charged to court, arraigned, en cours de jugement, actif jusqu'au, late,
		dossier fermé, affaire fermée, sa peine, hors d'état de nuire, coopère, standing trial, on trial, awaiting trial,
		no further action, nfa, did not survive, custódia, ne vit plus, n'est pas la bonne, wrong person, wrong man,
		rien à lui reprocher, aucune charge, no case to answer, son corps, le corps, his body, her body, in court, cueilli/e,
		rendu l'âme, sans objet, sous écrou, devant le juge`

	protectedWords = `victime, migrant/e, émigrant/e, immigrant/e, immigré/e, candidat/e, passager, passagère, témoin, plaignant/e,
		réfugié/e, rescapé/e, secouru/e, naufragé/e, survivant/e, rapatrié/e, mna, victim, witness, complainant,
		passenger, refugee, rescued, survivor, returnee, unaccompanied, trafficked, vot, vítima, testemunha,
		queixos/o/a, denunciante, ofendid/o/a, passageir/o/a, imigrante, inmigrante, candidato, refugiad/o/a,
		resgatad/o/a, rescatad/o/a, sobrevivente, víctima, testigo, pasajer/o/a, perjudicad/o/a, ضحية, شاهد/ة, مهاجر/ة,
		راكب, لاجئ, مشتكي/ة, partie civile, mineur/e non accompagné/e, mineur/e isolé/e, menor no acompañad/o/a,
		menor não acompanhad/o/a, demandeur d'asile, asylum seeker, parmi les passagers, parmi les migrants,
		parmi les victimes, une des victimes, one of the victims, among the passengers`

	protectedGroupWords = `victimes, migrants, migrantes, émigrants, immigrants, immigrés, clandestins, candidats, candidates, passagers,
		passagères, témoins, plaignants, plaignantes, réfugiés, rescapés, rescapées, secourus, secourues, naufragés,
		survivants, rapatriés, rapatriées, victims, witnesses, complainants, passengers, refugees, survivors, returnees,
		deportees, vítimas, testemunhas, queixosos, passageiros, imigrantes, inmigrantes, candidatos, refugiados,
		resgatados, rescatados, sobreviventes, víctimas, testigos, pasajeros, ضحايا, شهود, مهاجرين, مهاجرون, ركاب,
		لاجئين, parties civiles, mineurs non accompagnés, demandeurs d'asile, asylum seekers`

	mayBeProtectedWords = `mineur/e, enfant, bébé, talibé, exploitée, séquestré/e, informateur, informatrice, indicateur, dénonciateur,
		minor, child, juvenile, underage, informant, informer, exploited, menor, criança, explorad/o/a, قاصر/ة, طفل/ة, à protéger,
		pris/e en charge, centre d'accueil, a porté plainte, a déposé plainte, a payé, remis/e à sa famille, remis/e à ses parents,
		comme client/e, sauvetage, bénéficiaire/s, oim, iom, croix rouge, red cross, cruz roja, shelter, repatriated,
		a versé, aurait payé, a embarqué le, a embarqué à, voulait partir, voulait rejoindre, a signalé, reported the,
		recruté/e par, transporté/e par, recruited by, transported by, smuggled by, aliciad/o/a, was a client, paid the agent,
		paid an agent, client/e, escroqué/e par, recrutée, recruited for, recruited as, de force, domestique, domestic work, à bord,
		on the boat, on board, a perdu son, a perdu sa, voyageuse, simple voyageur, traveller, notice/s jaune/s, yellow notice/s,
		aviso/s amarelo/s, difusão amarela, notificação amarela, notificación amarilla, نشرة صفراء`

	relativeWords = `épouse/s, époux, femme, mari, frère/s, sœur/s, soeur/s, fils, fille/s, père, mère, parent/s, famille/s,
		proche/s, entourage, cousin/e, oncle, voisin/s, ami/e/s, clients, clientes, avocat/s, garant/s, contacts, enfants,
		mineurs, mineures, personnel, agents, effectif/s, enquêteurs, homonyme/s, wife, wives, husband, brother/s,
		sister/s, daughter, father, mother, family, families, relative/s, surety, sureties, staff, officers, children,
		minors, esposa, marido, irmão, irmã, família/res, herman/o/a, menores`

	negationWords = `non, pas, jamais, ancien/ne/s/nes, ex, sauf, not, never, former/ly, old, não, nunca, antig/o/a/os/as, غير, ليس`
)
