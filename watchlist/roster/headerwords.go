package roster

// headerWords lists the headers of the fields that field.Case lacks, in the form of field.Field.Headers. Headers are compared by
// headerKey, so word order, plurals, articles and "n°" against "numéro" do not matter.
var headerWords = map[Field]string{
	FullName: `nom et prénom, nom complet, identité, nom du passager, passager, voyageur, personne recherchée, nom de la personne,
		prénom et nom de famille, intéressé, mis en cause, suspect, individu, identité complète, identité et filiation,
		nom prénom et alias, nom prénom et surnom, nom prénom et filiation, nom et filiation, personne concernée,
		nom du client |
		full name, name in full, passenger, passenger name, traveller, traveller name, name and surname,
		surname and given name, suspect name, surname and first name, last name first name, family name given name,
		family name and given name, name of person, wanted person, pax name, crew name, subject, subject name,
		surname and other name, particulars, name and address, name and alias, customer name, name and particulars,
		whole name, wholename, primary name, name of individual or entity |
		nome completo, nome e apelido, nome e sobrenome, passageiro, nome do passageiro, suspeito, nome do suspeito,
		nome e alcunha |
		nombre y apellidos, nombre completo, pasajero, viajero, nombre del pasajero, datos de filiación |
		الاسم الكامل, الاسم واللقب, الاسم و اللقب, الاسم والنسب, الاسم الثلاثي, اسم المسافر, اسم الراكب, اسم`,
	Surname: `nom, nom de famille, patronyme, nom patronymique, nom de naissance |
		surname, last name, lastname, family name, familyname |
		apelido, sobrenome, último nome, nome de família |
		apellido, primer apellido, segundo apellido, 1er apellido, 1º apellido, 2º apellido |
		اللقب, الاسم العائلي, اسم العائلة, النسب`,
	Given: `prénom, prénom usuel, premier prénom |
		name, given, given name, givenname, first name, firstname, forename, christian name |
		nome, nome próprio, primeiro nome, prenome |
		nombre, nombre de pila |
		الاسم, الاسم الشخصي, الاسم الأول`,
	Middle: `deuxième prénom, autre prénom, post-nom, postnom | middle name, middlename, second name | nome do meio, segundo nome`,
	OtherSurname: `nom de jeune fille, nom d'épouse, nom marital, nom d'usage, épouse | maiden name, married name | nome de solteira,
		nome de casada`,
	Alias: `alias, surnom, dit, pseudonyme, pseudo, sobriquet, autre nom, autre identité, nom d'emprunt, nom arabe,
		nom en arabe, alias connu |
		alias, aliases, aka, a.k.a., also known as, known as, nickname, other name, arabic name, known alias, name in arabic,
		previous name, alt name, name in original script, name in non-latin script |
		alias, alcunha, vulgo, outro nome, pseudónimo, conhecido por, nominho |
		alias, apodo, otra identidad |
		الكنية, الاسم المستعار, اسم الشهرة, الاسم بالعربية, الاسم بالفرنسية, الاسم باللاتينية`,
	WeakAlias: `alias faible | weak alias, low quality alias`,
	Birth: `date de naissance, naissance, né, né le, né vers, ddn, dn, date naiss, date nais, dt naiss, date de nce,
		année de naissance, date et lieu de naissance, né le à, date et lieu naiss, âge ou date de naissance |
		date of birth, birth, birthdate, dateofbirth, dob, d.o.b., born, born on, birthday, year of birth, yob,
		date and place of birth |
		data de nascimento, nascimento, data nasc, dt nasc, nascido, ano de nascimento, data e local de nascimento |
		fecha de nacimiento, f. nacimiento, f. nac., fecha nac., fec. nac., nacimiento, año de nacimiento,
		fecha y lugar de nacimiento |
		تاريخ الميلاد, تاريخ الولادة, تاريخ الازدياد, سنة الميلاد, تاريخ ومكان الميلاد, تاريخ ومحل الميلاد`,
	BirthPlace: `lieu de naissance, lieu naiss, lieu nais, ldn, ville de naissance, lieu de nce |
		place of birth, birthplace, pob, p.o.b., town of birth, city of birth |
		local de nascimento, lugar de nascimento, naturalidade, natural de |
		lugar de nacimiento, lugar nac. |
		مكان الميلاد, محل الميلاد, مكان الولادة, مكان الازدياد`,
	Sex: `sexe, genre, h/f, m/f | sex, gender, m/f | sexo, género, m/f | sexo, género | الجنس`,
	Nationality: `nationalité, nation, nat, natio, pays de nationalité, citoyenneté, double nationalité, autre nationalité,
		code nationalité, cd nat |
		nationality, nationalities, nat, citizenship, country of citizenship, country of nationality, citizen,
		nationality code |
		nacionalidade, cidadania, país de nacionalidade |
		nacionalidad |
		الجنسية`,
	Father: `père, nom du père, prénom du père, prénom et nom du père, fils de, fille de, fils/fille de |
		father, father's name, son of |
		pai, nome do pai, filho de |
		padre, nombre del padre, hijo de |
		اسم الأب, الأب`,
	Mother: `mère, nom de la mère, prénom de la mère, prénom et nom de la mère |
		mother, mother's name |
		mãe, nome da mãe |
		madre, nombre de la madre |
		اسم الأم, الأم`,
	Parents: `filiation, parents, nom des parents | parents, parentage | filiação | filiación`,
	Photo: `photo, photographie, fichier photo, nom de la photo, image, portrait, photo d'identité |
		photo, photograph, picture, image, photo file, image file, mugshot |
		foto, fotografia, imagem |
		foto, fotografía |
		الصورة`,

	NumberTo: `dernier n°, n° de fin, n° fin, jusqu'au n°, au n° | number to, last no | último n°, n° final`,
	Reported: `date de déclaration, déclaré le, date de la perte, date du vol, date de perte ou vol, signalé le |
		reported, date reported, reported on, report date, date of loss, date of theft | data da declaração, data da participação,
		declarado em`,
	KeepUntil: `conserver jusqu'au, à conserver jusqu'au | keep until | conservar até`,
	Counter: `n° d'ordre, ordre, rang, ligne |
		s/n, sn, s/no, sl no, sr no, serial, serial no, seq, row, line, item |
		n° de ordem, ordem, linha |
		n° de orden |
		الرقم الترتيبي, الرقم التسلسلي`,
}

// The words of headers about documents, which combine freely: "Issuing State of identity or travel document".
var (
	documentWords = `document, doc, pièce, titre, voyage, identité, identification | document, doc, identity, travel, identification |
		documento, viagem, identidade, identificação | documento, doc, identidad, viaje |
		الوثيقة, وثيقة, السفر, بطاقة, التعريف, للتعريف, الوطني, الوطنية`
	attributeWords = map[Field]string{
		DocumentNumber: `n°, série, premier, début, référence | no, serial, first | n°, série`,
		DocumentType:   `type, nature | type, kind, nature | tipo | tipo | نوع`,
		DocumentIssuer: `pays, état, émetteur, émission, délivrance, délivré, code | issuer, issuing, issue, issuance, country, state,
			code |
			país, estado, emissor, emissão, emitente | país, emisor, expedición, expedidor`,
		DocumentExpiry: `date, expiration, exp, expire, validité, fin, valable, jusqu'au |
			date, expiry, expiration, exp, expires, valid, until, validity | data, validade, caducidade, expiração, válido, até |
			fecha, f, caducidad, vencimiento`,
		DocumentStatus: `statut | status | situação`,
	}
	// expiryWords and issuerWords make such a header clear without a word for the document.
	expiryWords = "expiration exp expire validite valable expiry valid validity validade caducidade expiracao valido caducidad vencimiento"
	issuerWords = "emetteur issuer issuing emissor emitente"
)
