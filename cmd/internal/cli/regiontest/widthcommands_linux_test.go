package regiontest

// widthScript holds a line for each way in which make bench-width runs a command. $name is a thing, as in the samples. A line may begin
// with who runs it, if that is not the home's administrator. "> FILE" keeps the output. Later lines may need the files of earlier ones.
const widthScript = `
version
status
today
statistics
doctor --config $config
config check --config $config
config example
settings show
settings set match.travellers_per_day=3000 $why
clock confirm $today
models list
models recipes
init --config new/vigie.yaml --data-dir new/data --context new/context.json --name new --country SEN --authority DPAF $spareNode

entry example
entry add entry.json
entry get $entry
entry case $entry
entry history $entry
entry holders $entry
entry stops
entry review
entry impact $entry --purpose test $why
entry list
entry list --sort name --per-person
entry list --indistinct
entry list --displaced
entry list --case DKR1-000050
entry list --ending-within 30
entry list --name $listedName --purpose test $why
entry list --text pirogue --purpose test $why
entry edit $newEntry --set contact=DPAF $why
entry edit-many --all --add-releasable-to GIN $why --dry-run
entry edit-many --entry $newEntry --add-releasable-to GIN $why
entry extend $newEntry --until $nextYear --assessment $longText
entry link $newEntry --same-person-as $otherEntry $why
entry merge $newEntry --into $otherEntry $why
entry withdraw $newEntry --kind lifted $why
entry withdraw --case DKR1-000051 --kind lifted $why --yes
entry relist $newWithdrawn $why
entry erase $newWithdrawn $why
entry erase --ended $why --dry-run
entry face-rm $newWithFace $face
entry freed $newHandedOver
entry alert-anyway propose $nameOnly $why --yes
colleague: entry alert-anyway approve $nameOnly $why --yes
entry alert-anyway withdraw $nameOnly $why
provisional list

export --format jsonl --to list.jsonl $why
export --format csv --to list.csv $why
export --format ftm --to list.ftm $why
export --format xlsx --to list.xlsx $why
import file list.xlsx --dry-run
import jsonl entries.jsonl
import mapping
import csv persons.csv --mapping mapping.yaml
import finish
import undo $newEntryImport $why
document add A00123456 --issuer SEN --status stolen --reported 2026-03-01 --reference PV12
document import stolen.csv
document list
document show $report
document remove $newReport $why
document undo $newReportImport $why
faces check

officer: mrz read P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<< L898902C36UTO7408122F1204159ZE184226B<<<<<10
officer: match mrz P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<< L898902C36UTO7408122F1204159ZE184226B<<<<<10 $crossing
officer: match document A10001003 --issuer SEN $crossing
officer: match manifest travellers.csv $crossing
officer: match boat Ndeye $crossing
officer: match phone +221771234567 $crossing
officer: match vehicle DK-4711-AB $crossing --json > vehicle.json
officer: hit sighting --lead vehicle.json --name $travellerName
officer: match name $listedName --birth $listedBirth $crossing --json > lead.json
officer: hit skip --lead lead.json
officer: match name $listedName --birth $listedBirth --limit 5 $crossing --json > lead.json
officer: hit report --lead lead.json --verdict possible
officer: hit shift
supervisor: hit list
supervisor: hit list --all
supervisor: hit show $adjudication
supervisor: hit traveller $adjudication
supervisor: hit await $cleared
supervisor: hit correct $newWaiting --name $travellerName
supervisor: hit decide $newWaiting --verdict not_same_person --ground fingerprints
supervisor: hit follow-up $newHit --measure arrested
supervisor: hit clear $newRuledOut --document A00123457 --until $nextMonth $why
supervisor: hit clearances
supervisor: hit handover $adjudication --recipient Gendarmerie --to handover.html
hit export $adjudication --recipient prosecutor $why --to court.zip
hit reports
hit acknowledge $newHitReport
hit webhook set spare $webhookURL --certificates webhook.pem
hit webhook list
hit webhook test spare
hit webhook rotate spare
hit webhook clear spare --yes
hit webhook remove spare

calibration show
calibration history
search-rules show
search-rules propose --target-fpir 0.001 --minors-fpir 0.0001 $why
search-rules review $rulesChange --accept $why --dry-run
search-rules review $rulesChange --refuse $why
names family list
names family history
names family show Diallo
names family propose $spelling --family Diallo --source $longText --justification $longText
colleague: names family review 1 --accept --revision $familiesRevision $why
names family withdraw 1 --source $longText --justification $longText
cluster face-search on $why

user add clerk --role officer
user list
user offices
user edit clerk --post Diama
user renew clerk
user passkey list clerk
user lift-stop clerk $why
user disable clerk
user enable clerk
user reset-password clerk --config $config $why
user import staff.csv --dry-run
key create gate --role officer
key list
key revoke $key
login $officerLogin --context officer.json --server $server --ca $caFile
logout --context officer.json

auditor: audit list
auditor: audit search --since $yesterday --entry $entry $why
auditor: audit export --since $yesterday --recipient inspector $why --to audit.zip
auditor: audit erasures
audit verify audit.zip
audit verify --config $config
audit canary $newEntry $why
audit replay --template template.json --as-of $index --purpose test $why
dossier privacy --to privacy.html
dossier public --to public.html
incident open printout --text lost
incident list
incident show $incident
incident add $incident note called
request open --name $travellerName --contact BP12 --proof passport
request list
request show $subjectRequest
request search $subjectRequest
request extend $subjectRequest --until $inTwoMonths $why
request answer $searchedRequest --to letter.html --office DPAF
request close $searchedRequest --text answered

country show
country returned
country key spare.key --name SEN/country/2
country setup --name Police --address $homeAddress
country request request.txt
country sign request.txt --with $countryKey
country install request.txt
country new-epoch $why --dry-run
country replace-keys $why --dry-run
partner card senegal.card
partner add $maliCard --fingerprint $partnerFingerprint --replace
partner list
partner status
partner show GMB
partner preview $entry --partner MLI
partner disclose $entry --partner MLI --group case $why
partner disclosures MLI
partner decide refuse $newForeign --reference D14
partner decisions
partner terms MLI --bureau +221338000000
partner policy show
partner policy set policy.json
partner export GMB gambia.feed
courier: partner import gambia.feed
partner body-version GMB 1
partner rotate MLI
partner remove GMB --dry-run

cluster members
cluster keys
token create --role nonvoter
cluster post list
cluster post add spare --address $homeAddress
cluster post phone spare +221338000000
cluster post replace spare --address $homeAddress
cluster post remove spare --yes
cluster post account $post $postLogin --decides
cluster stolen $newPost --yes
cluster rotate tls $why
backup key --out backup.key --json
backup now
backup list
backup fetch --out fetched.vigie
backup --config $config --to backup.vigie --recipient $backupRecipient
backup verify backup.vigie --identity backup.key
restore backup.vigie --identity backup.key $why --config r/vigie.yaml --data-dir r/data --context r/c.json --name r $spareNode
`

// stoppedScript runs last, once the home has stopped.
const stoppedScript = `
fsck --config $config
clock reset --config $config
`

// widthFiles are written anew for each line that names them.
var widthFiles = map[string]string{
	"entry.json":     "$entryBody",
	"entries.jsonl":  "$entryLine",
	"template.json":  "$template",
	"policy.json":    "$policy",
	"webhook.pem":    "$webhookCertificate",
	"travellers.csv": "name,birth\n$listedName,$listedBirth",
	"staff.csv":      "login,role\n$unique,officer",
	"stolen.csv":     "number,issuer,type,status,reported,reference\nA00123458,SEN,passport,stolen,2026-03-01,PV13",
	"persons.csv":    "DOSSIER,NOM\nPV14,$travellerName",
	"mapping.yaml": `{case_reference: DOSSIER, names: [{kind: {value: primary}, full: NOM}], category: {value: smuggler},
  action: {value: locate}, legal_basis: {value: warrant}, offence: {value: smuggling},
  issued: {value: $today}, expires_at: {plus_days: 300}}`,
}

// notRun lists the commands that make bench-width leaves out, by the reason.
var notRun = map[string][]string{
	"needs the face engine, which make bench-core and bench-faces measure": {
		"match photo", "match scan", "mrz scan", "photo check", "entry face-add", "faces reencode", "faces repair", "calibration adopt",
	},
	"works on photos, names or models of its own, and reads no list": {
		"calibrate", "calibrate names", "evaluate faces", "evaluate names", "evaluate quality", "population build", "population show",
		"models add", "models add-runtime", "models install", "models verify",
	},
	"needs several voters, which make bench-cluster measures": {
		"cluster promote", "cluster remove", "cluster transfer", "recover", "provisional add", "provisional accept", "provisional discard",
	},
	"needs a restored cluster that runs":                  {"cluster confirm", "country resume"},
	"runs once, before there is a list":                   {"partner init"},
	"runs until it is stopped":                            {"demo", "hit watch"},
	"is measured by the goals of a post and of a start":   {"join", "serve"},
	"is a process that a node or its service starts":      {"face-worker", "tpm open", "tpm seal"},
	"needs a chip, a passkey or a mail server":            {"match chip", "user passkey remove", "alarm test"},
	"needs an officer's stop that nobody else can decide": {"hit answer"},
	"would cut the benchmark off from its nodes":          {"key forget", "cluster post home", "cluster post host"},
}
