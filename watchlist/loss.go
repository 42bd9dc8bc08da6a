package watchlist

import (
	"fmt"
	"time"
)

// LossKind is what may be lost. The values are the API's.
type LossKind string

// The kinds of loss.
const (
	// LostAuditEvents are those of the node's own log, and AuditCopy those of its copy of another machine's.
	LostAuditEvents LossKind = "audit_events"
	LostAuditCopy   LossKind = "audit_copy"
	// LostFindings are verdicts and measures that had not been sent.
	LostFindings LossKind = "findings"
	// LostLastChanges are those that an edge post's raft log held, and its registry did not yet.
	LostLastChanges LossKind = "last_changes"
	// LostRecords are an edge post's copies of its records.
	LostRecords     LossKind = "records"
	LostProvisional LossKind = "provisional_entry"
	LostTraveller   LossKind = "traveller"
	// LostEvidence is the traveller of a hit, of which no member has a copy.
	LostEvidence LossKind = "evidence"
)

// Loss is one thing that may be lost.
type Loss struct {
	Kind LossKind
	// Place names the file or the events, and never a person. The same damage has the same place each time that it is met.
	Place string
	// From and Until bound the time of what is lost, in Unix milliseconds. Each is 0 if it is not known.
	From, Until int64
}

// ConcernsDesk reports whether a supervisor has something to do.
func (l Loss) ConcernsDesk() bool { return l.Kind != LostAuditEvents && l.Kind != LostAuditCopy }

// Describe says what may be lost, and what to do.
func (l Loss) Describe() Advice {
	a := words[l.Kind]
	if l.Until == 0 {
		return a
	}
	const layout = "2006-01-02 15:04"
	from := "…"
	if l.From > 0 {
		from = time.UnixMilli(l.From).UTC().Format(layout)
	}
	span := fmt.Sprintf(" (%s – %s UTC)", from, time.UnixMilli(l.Until).UTC().Add(time.Minute).Format(layout))
	return Advice{French: a.French + span, English: a.English + span, Portuguese: a.Portuguese + span}
}

var words = map[LossKind]Advice{
	LostAuditEvents: {
		French:     "Des événements du journal d'audit ont été endommagés. Ils sont repris d'une autre copie, s'il en existe une.",
		English:    "Events of the audit log were damaged. They are fetched from another copy, if there is one.",
		Portuguese: "Eventos do registo de auditoria foram danificados. São obtidos de outra cópia, se existir.",
	},
	LostAuditCopy: {
		French:     "La copie du journal d'audit d'une autre machine a été endommagée. Elle est reprise d'une autre, s'il en existe une.",
		English:    "The copy of another machine's audit log was damaged. It is mended from another copy, if there is one.",
		Portuguese: "A cópia do registo de auditoria de outra máquina foi danificada. É reparada com outra cópia, se existir.",
	},
	LostFindings: {
		French: "Un avis ou une mesure a pu être perdu sur un disque endommagé. Comparez la liste avec les personnes retenues ou " +
			"libérées, et enregistrez de nouveau ce qui manque.",
		English: "A verdict or a measure may have been lost on a damaged disk. Compare the list with who is held or was released, " +
			"and record again what is missing.",
		Portuguese: "Um parecer ou uma medida pode ter-se perdido num disco danificado. Compare a lista com as pessoas retidas ou " +
			"libertadas, e registe de novo o que falta.",
	},
	LostLastChanges: {
		French: "Un fichier endommagé a été remplacé. La liste et les dossiers sont intacts, mais vérifiez les derniers changements " +
			"de comptes faits à ce poste.",
		English: "A damaged file was replaced. The list and the records are whole, but check the last changes of accounts " +
			"made at this post.",
		Portuguese: "Um ficheiro danificado foi substituído. A lista e os registos estão intactos, mas verifique as últimas alterações " +
			"de contas feitas neste posto.",
	},
	LostRecords: {
		French: "Les dossiers de ce poste ont été endommagés. Jusqu'au retour de la liaison, appelez le centre " +
			"pour chaque personne retenue.",
		English:    "This post's records were damaged. Until the link returns, call the centre about everybody who is held.",
		Portuguese: "Os registos deste posto foram danificados. Até a ligação voltar, ligue ao centro sobre cada pessoa retida.",
	},
	LostProvisional: {
		French:     "Une fiche provisoire est endommagée, et la personne n'est plus trouvée. Saisissez-la de nouveau.",
		English:    "A provisional entry is damaged, and its person is no longer found. Enter it again.",
		Portuguese: "Uma ficha provisória está danificada, e a pessoa já não é encontrada. Introduza-a de novo.",
	},
	LostEvidence: {
		French:     "Aucune machine n'a plus la photo et les données d'un voyageur confirmé. Gardez les anciennes sauvegardes et les disques.",
		English:    "No machine has a confirmed traveller's photo and data any more. Keep the older backups and disks.",
		Portuguese: "Já nenhuma máquina tem a foto e os dados de um viajante confirmado. Guarde as cópias de segurança e os discos antigos.",
	},
	LostTraveller: {
		French:     "La photo et les données d'un voyageur ont été endommagées. S'il est encore là, corrigez le voyageur dans son dossier.",
		English:    "A traveller's photo and data were damaged. If he is still there, correct the traveller in his record.",
		Portuguese: "A foto e os dados de um viajante foram danificados. Se ainda estiver lá, corrija o viajante no seu registo.",
	},
}
