package account

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/sheet"
)

// field is what a column holds.
type field int

const (
	fieldLogin field = iota
	fieldName
	fieldGiven
	fieldRole
	fieldPost
	fieldService
	fieldStatus
	fieldActive
	fieldDisabled
	fieldRenew
)

// phrases is a set of folded phrases.
type phrases []string

func newPhrases(list string) (p phrases) {
	for phrase := range strings.SplitSeq(list, ",") {
		p = append(p, fold(phrase))
	}
	return p
}

// endings removes the optional endings of "Prénom(s)" and "Radié(e)".
var endings = strings.NewReplacer("(s)", "", "(e)", "", "(a)", "", "(ve)", "")

func fold(text string) string {
	return strings.Join(cell.Words(endings.Replace(strings.ToLower(text))), " ")
}

func (p phrases) has(text string) bool { return slices.Contains(p, fold(text)) }

// occurIn reports whether a longer text holds one of the phrases.
func (p phrases) occurIn(text string) bool {
	padded := " " + fold(text) + " "
	return slices.ContainsFunc(p, func(phrase string) bool { return strings.Contains(padded, " "+phrase+" ") })
}

// headers has the headers of each field. A later group counts only if no column has a header of an earlier one.
var headers = [...][]phrases{
	fieldLogin: {
		newPhrases(`login, username, user name, user, user id, account, identifiant, identifiant de connexion, compte, utilisateur,
			nom d'utilisateur, utilizador, nome de utilizador, usuário, nome de usuário, conta, identificador`),
		newPhrases(`matricule, n° matricule, numéro matricule, mle, matrícula, staff number, staff no, staff id, service number,
			service no, badge number, employee id, employee number, número mecanográfico`),
	},
	fieldName: {
		newPhrases("surname, last name, family name, nom de famille, apelido, apelidos, sobrenome"),
		newPhrases(`name, full name, nom, noms, nom complet, nom et prénom, nom et prénoms, noms et prénoms, prénom et nom, prénoms et nom,
			nom prénom, nom prénoms, prénom nom, prénoms nom, nome, nome completo`),
	},
	fieldGiven: {
		newPhrases("first name, first names, given name, given names, forename, prénom, prénoms, nome próprio, primeiro nome"),
		newPhrases("nome, name"),
	},
	fieldRole: {newPhrases("role, profil, profile, perfil, papel"), newPhrases("fonction, function, função, cargo")},
	fieldPost: {
		newPhrases("new post, nouveau poste, nouvelle affectation, novo posto, nova colocação"),
		newPhrases(`post, border post, crossing, station, duty station, posting, poste, poste frontière, poste frontalier, affectation,
			poste d'affectation, lieu d'affectation, posto, posto de fronteira, posto fronteiriço, colocação`),
	},
	fieldService:  {newPhrases("service, agency, authority, serviço")},
	fieldStatus:   {newPhrases("status, state, statut, état, situation, estado, situação")},
	fieldActive:   {newPhrases("active, enabled, actif, en service, ativo, activo")},
	fieldDisabled: {newPhrases("disabled, inactive, désactivé, inactif, desativado, inativo")},
	fieldRenew: {newPhrases(`renew, renew password, new password, reset password, renouveler, nouveau mot de passe, réinitialiser,
		renovar, nova palavra-passe, nova senha`)},
}

var roleWords = map[watchlist.Role]phrases{
	watchlist.RoleOfficer: newPhrases(`officer, border officer, immigration officer, agent, agent de contrôle, officier, agente, oficial,
		agente de fronteira`),
	watchlist.RoleSupervisor: newPhrases("supervisor, superviseur, superviseure, superviseuse, chef de poste, " +
		"supervisora, chefe de posto"),
	watchlist.RoleAdministrator: newPhrases("administrator, admin, administrateur, administratrice, administrador, administradora"),
	watchlist.RoleAuditor:       newPhrases("auditor, auditeur, auditrice, auditora"),
	watchlist.RoleKeeper:        newPhrases("keeper, list keeper, gestionnaire de liste, gestor de lista, gestora de lista"),
	watchlist.RolePartner:       newPhrases("partner, partenaire, parceiro, parceira"),
}

// The words of a status. "Muté" and "en congé" are in neither list, since offices mean different things by them.
var (
	activeWords = newPhrases(`active, enabled, serving, in service, reinstated, actif, activée, en service, en activité, en poste,
		réintégré, réintégrée, ativo, ativa, activo, activa, ativado, em serviço, ao serviço, reintegrado, reintegrada`)
	goneWords = newPhrases(`disabled, inactive, dismissed, suspended, retired, resigned, terminated, deceased, left, désactivé, désactivée,
		inactif, révoqué, révoquée, radié, radiée, licencié, licenciée, suspendu, suspendue, retraité, retraitée, démissionnaire, décédé,
		décédée, parti, desativado, desativada, desactivado, inativo, inativa, inactivo, demitido, demitida, exonerado, exonerada, suspenso,
		suspensa, reformado, reformada, aposentado, aposentada, falecido, falecida`)
)

// readYes reads a cell that says yes or no, also by a tick.
func readYes(text string) (yes, ok bool) {
	if slices.Contains([]string{"x", "X", "✓", "✔", "☑", "☒"}, text) {
		return true, true
	}
	if text == "☐" {
		return false, true
	}
	return sheet.Yes(text)
}
