package account

import (
	"fmt"
	"slices"

	"vigie/api/client"
	"vigie/node/account"
	"vigie/watchlist"
)

var (
	nodeLacksPasskeys = client.Advice{
		Fr: "Un autre nœud exige deux facteurs pour %v. " +
			"Ces rôles ne peuvent pas se connecter ici par mot de passe : réglez sign_in.domain.",
		En: "Another node demands two factors of %v. These roles can't sign in here with a password: set sign_in.domain.",
		Pt: "Outro nó exige dois fatores para %v. Estas funções não podem entrar aqui com palavra-passe: defina sign_in.domain.",
	}
	nodeLacksRule = client.Advice{
		Fr: "Un autre nœud exige deux facteurs pour %v, ici aussi tant qu'il est membre. Écrivez le même sign_in.both sur tous les nœuds.",
		En: "Another node demands two factors of %v, here too while it is a member. Write the same sign_in.both on all nodes.",
		Pt: "Outro nó exige dois fatores para %v, também aqui enquanto for membro. Escreva o mesmo sign_in.both em todos os nós.",
	}
	postLacksPasskeys = client.Advice{
		Fr: "Le centre exige deux facteurs pour %v, mais le mot de passe seul ouvre ce poste : réglez sign_in.domain.",
		En: "The home demands two factors of %v, but a password alone opens this post: set sign_in.domain.",
		Pt: "O centro exige dois fatores para %v, mas a palavra-passe basta neste posto: defina sign_in.domain.",
	}
	keysLackMakers = client.Advice{
		Fr: "Clés d'API encore valables dont l'auteur n'a plus accès : %v. Remplacez-les ou révoquez-les (Comptes, ou vigie key list).",
		En: "API keys that still work although their maker is gone: %v. Replace or revoke them (Accounts, or vigie key list).",
		Pt: "Chaves de API ainda válidas cujo autor já não tem acesso: %v. Substitua-as ou revogue-as (Contas, ou vigie key list).",
	}
)

// ListAccessWarnings tells an administrator where the second factor is not set up, and of keys that have outlived their makers.
func (h *Handler) ListAccessWarnings(reader watchlist.Principal) (warnings []client.Advice, err error) {
	if !account.Allowed(reader, account.AccountsManage) {
		return nil, nil
	}
	warn := func(text client.Advice, value any) {
		text.Fr, text.En, text.Pt = fmt.Sprintf(text.Fr, value), fmt.Sprintf(text.En, value), fmt.Sprintf(text.Pt, value)
		warnings = append(warnings, text)
	}
	ofMembers, ofHome, err := h.Node.Accounts.ListTwoFactorRoles()
	if err != nil {
		return nil, err
	}
	switch {
	case h.passkeys == nil && len(ofMembers) > 0:
		warn(nodeLacksPasskeys, ofMembers)
	case h.passkeys == nil && len(ofHome) > 0:
		warn(postLacksPasskeys, ofHome)
	case slices.ContainsFunc(ofMembers, func(r watchlist.Role) bool { return !slices.Contains(h.Node.Sessions.SignIn.Both, r) }):
		warn(nodeLacksRule, ofMembers)
	}
	makers, err := h.Node.Sessions.ReadKeyMakers()
	if err != nil {
		return nil, err
	}
	if count := makers.CountWorrying(); count > 0 {
		warn(keysLackMakers, count)
	}
	return warnings, nil
}
