package cell

import "vigie/watchlist"

// otherCountryNames adds local abbreviations and official names to those of CLDR. A line with several codes lists texts
// that are ambiguous: GBS is a British status in ICAO Doc 9303, and Guinea-Bissau to the region's offices.
var otherCountryNames = `
NER NGA: nig
MRT MUS: mau, maur
GIN GNB: gui, guiné, guineense
MLI MWI MYS MLT: mal
GBR GNB: gb, gbs
BFA BDI: bur
LBR LBY LBN: lib
COG COD: congo
KOR PRK: corée, korea, coreia
MRT: rim, mtn, r.i.m.
GMB: gam
CIV: rci, ivory coast, cote divoire
TGO: tog
NGA: ngr
DZA: alg
BFA: burkina
GIN: guinée conakry, guinea conakry, guiné conacri, guiné conakry, conakry, guinéen conakry, guinéenne conakry
GNB: bissau, guinée bissao, guinéen bissau, guinéenne bissau, guineense bissau
CPV: cabo verde, cape verde, cap vert, îles du cap vert
SLE: sierra léone, serra leoa
COD: rdc, drc, rd congo, dr congo, république démocratique du congo, democratic republic of the congo, congo democratic republic of the
COG: république du congo, republic of the congo, republic of congo
CAF: rca, centrafrique
GBR: uk, grande-bretagne, great britain, angleterre, england, united kingdom of great britain and northern ireland
USA: us, u.s.a., united states of america, états-unis d'amérique, eua
DEU: ger
NLD: hollande, holland, netherlands kingdom of the
RUS: russian federation, fédération de russie
SYR: syrian arab republic
IRN: iran islamic republic of, islamic republic of iran
PRK: democratic people's republic of korea, dprk
KOR: republic of korea
TZA: united republic of tanzania, tanzania united republic of
TUR: türkiye
VNM: viet nam
LAO: lao people's democratic republic
MDA: republic of moldova
VEN: venezuela bolivarian republic of
BOL: bolivia plurinational state of
PSE: palestine, state of palestine, palestinian territory
CZE: czech republic, république tchèque
MKD: north macedonia, macédoine du nord
SWZ: eswatini
MMR: myanmar, birmanie, burma
HKG: hong kong
ARE: uae, eau
LBY: libyan arab jamahiriya
BIH: bosnia and herzegovina
TTO: trinidad and tobago
STP: são tomé and príncipe
KNA: saint kitts and nevis
VCT: saint vincent and the grenadines
ATG: antigua and barbuda
LCA: saint lucia
RKS: kosovo, xk
XXA: apatride, stateless, apátrida
`

// demonyms lists one form of each in French, English and Portuguese, and of some in Spanish and Arabic.
// stemDemonym covers gender and number.
var demonyms = `
SEN: sénégalais, senegalese, senegalês, سنغالي, سينغالي
GMB: gambien, gambian, غامبي
GIN: guinéen, guinean, conacri-guineense, غيني
GNB: bissau-guinéen, bissao-guinéen, bissau-guinean, bissau-guineense, guinea-bissauan, bisauguineano
GNQ: équato-guinéen, equatorial guinean, equatoguinean, equato-guineense
MLI: malien, malian, malinês, maliense, مالي
MRT: mauritanien, mauritanian, mauritano, موريتاني
MUS: mauricien, mauritian, mauriciano
CPV: cap-verdien, capverdien, cape verdean, cabo verdean, cabo-verdiano, caboverdiano
CIV: ivoirien, ivorian, marfinense, costa-marfinense, marfileño, إيفواري
BFA: burkinabè, burkinabé, burkinese, burquinês, burquinabê, burquinense
NER: nigérien, nigerino
NGA: nigérian, نيجيري
GHA: ghanéen, ghanaian, ganês, ganense
TGO: togolais, togolese
BEN: béninois, beninese, beninense
SLE: sierra-léonais, sierra leonean, serra-leonês, sierraleonés
LBR: libérien, liberian
CMR: camerounais, cameroonian, camaronês, camerunés
TCD: tchadien, chadian, chadiano
CAF: centrafricain, central african, centro-africano
GAB: gabonais, gabonese
COG COD: congolais, congolese
STP: santoméen, são-tomense, santomense
AGO: angolais, angolan
MOZ: mozambicain, mozambican, moçambicano
MAR: marocain, moroccan, marroquino, marroquí, مغربي
DZA: algérien, algerian, argelino, جزائري
TUN: tunisien, tunisian, tunisino, tunecino, تونسي
LBY: libyen, libyan, líbio, ليبي
EGY: égyptien, egyptian, egípcio, مصري
SDN: soudanais, sudanese, سوداني
SSD: sud-soudanais, south sudanese, sul-sudanês
ERI: érythréen, eritrean, eritreu
ETH: éthiopien, ethiopian, etíope
SOM: somalien, somali, somalian
DJI: djiboutien, djiboutian
KEN: kényan, queniano
UGA: ougandais, ugandan, ugandês
RWA: rwandais, rwandan, ruandês
BDI: burundais, burundian, burundês
TZA: tanzanien, tanzanian
COM: comorien, comorian
MDG: malgache, malagasy, malgaxe
ZMB: zambien, zambian
ZWE: zimbabwéen, zimbabwean
ZAF: sud-africain, south african, sul-africano
FRA: français, french, francês, فرنسي
ESP: espagnol, spanish, espanhol, español, إسباني
PRT: portugais, portuguese
ITA: italien, italian
DEU: allemand, german, alemão, alemán
BEL: belge, belgian
NLD: néerlandais, hollandais, dutch, neerlandês, holandês
GBR: britannique, anglais, british, britânico
IRL: irlandais, irish
CHE: swiss, suíço
AUT: autrichien, austrian, austríaco
SWE: suédois, swedish, sueco
NOR: norvégien, norwegian, norueguês
DNK: danois, danish, dinamarquês
POL: polonais, polish, polaco
ROU: roumain, romanian, romeno
BGR: bulgare, bulgarian
GRC: grec, grecque, greek, grego
MLT: maltais, maltese
ALB: albanais, albanian, albanês
HRV: croate, croatian
SRB: serbe, serbian, sérvio
UKR: ukrainien, ukrainian, ucraniano
RUS: russe, russian
TUR: turc, turque, turkish
LBN: libanais, lebanese, libanês
SYR: syrien, syrian, sírio, سوري
IRQ: irakien, iraqi, iraquiano
IRN: iranien, iranian
JOR: jordanien, jordanian
PSE: palestinien, palestinian, palestino
ISR: israélien, israeli, israelita
SAU: saoudien, saudi, saudita
YEM: yéménite, yemeni, iemenita
AFG: afghan, afegão
PAK: pakistanais, pakistani, paquistanês, paquistaní, باكستاني
IND: indien, indian
BGD: bangladais, bangladeshi, bangladechiano
LKA: sri-lankais, sri lankan
NPL: népalais, nepalese, nepali
CHN: chinois, chinese
JPN: japonais, japanese, japonês
VNM: vietnamien, vietnamese, vietnamita
PHL: philippin, filipino
IDN: indonésien, indonesian
USA: américain, american, norte-americano, estadounidense
CAN: canadien, canadian, canadense
BRA: brésilien, brazilian, brasileiro, brasileño
COL: colombien, colombian
VEN: vénézuélien, venezuelan, venezolano
MEX: mexicain, mexican
CUB: cubain, cuban
HTI: haïtien, haitian
AUS: australien, australian
`

// combiningForms begin a double nationality, as in "franco-sénégalaise".
var combiningForms = map[string]watchlist.Country{
	"senegalo": "SEN", "gambo": "GMB", "gambiano": "GMB", "guineo": "GIN", "malo": "MLI", "maliano": "MLI", "mauritano": "MRT",
	"ivoiro": "CIV", "franco": "FRA", "italo": "ITA", "hispano": "ESP", "luso": "PRT", "belgo": "BEL", "germano": "DEU", "libano": "LBN",
	"maroco": "MAR", "americano": "USA", "anglo": "GBR",
}
