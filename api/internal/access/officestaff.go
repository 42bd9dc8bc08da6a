package access

import (
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/node/feed/region"
	"vigie/watchlist"
)

// The doubts about an account at the edge posts. POST and LOGIN stand for the post and the account.
var (
	stillOpen = doubt{
		code: "still_open",
		fr:   "POST n’est pas encore informé : LOGIN peut s’y connecter jusqu’au retour de la liaison. Téléphonez au poste.",
		en:   "POST has not heard yet: LOGIN can sign in there until its link returns. Phone the post.",
		pt:   "POST ainda não foi informado: LOGIN pode entrar lá até a ligação voltar. Telefone ao posto.",
	}
	notHeard = doubt{
		code: "not_heard",
		fr:   "POST recevra ce compte, ou son changement, à sa prochaine liaison.",
		en:   "POST gets this account, or its change, when it next has a link.",
		pt:   "POST recebe esta conta, ou a sua alteração, na próxima ligação.",
	}
	takesNoStaff = doubt{
		code: "takes_no_staff",
		fr:   "POST n’a encore pris aucun compte du centre. Démarrez-le, et vérifiez sa liaison.",
		en:   "POST has taken no accounts from its home yet. Start it, and check its link.",
		pt:   "POST ainda não recebeu contas do centro. Inicie-o e verifique a ligação.",
	}
	unconfirmed = doubt{
		code: "post_unconfirmed",
		fr:   "POST ne reçoit aucun nouveau mot de passe tant qu’il n’est pas confirmé après la restauration.",
		en:   "POST gets no new passwords until it is confirmed after the restore.",
		pt:   "POST não recebe novas palavras-passe enquanto não for confirmado após o restauro.",
	}
	notAssigned = doubt{
		code: "not_assigned",
		fr:   "LOGIN ne peut pas se connecter à POST. Renouvelez son mot de passe pour y envoyer le compte.",
		en:   "LOGIN can't sign in at POST. Renew the password to send the account there.",
		pt:   "LOGIN não pode entrar em POST. Renove a palavra-passe para enviar a conta para lá.",
	}
	homeOnly = doubt{
		code: "home_only",
		fr:   "LOGIN ne peut pas se connecter à POST : un poste ne reçoit que les agents et superviseurs qui ont un mot de passe.",
		en:   "LOGIN can't sign in at POST: a post gets only officers and supervisors who have a password.",
		pt:   "LOGIN não pode entrar em POST: um posto só recebe agentes e supervisores com palavra-passe.",
	}
	needsPassword = doubt{
		code: "needs_password",
		fr:   "Le mot de passe de LOGIN, qu’un poste détenait, n’est plus valable. Renouvelez-le.",
		en:   "The password of LOGIN, which a post stored, has ended. Renew it.",
		pt:   "A palavra-passe de LOGIN, que um posto guardava, deixou de valer. Renove-a.",
	}
	namesake = doubt{
		code: "namesake",
		fr:   "POST a son propre compte LOGIN, qui fonctionne toujours. Si c’est la même personne, bloquez-le parmi les comptes du poste.",
		en:   "POST has its own account LOGIN, which still works. If that is the same person, disable it among the post's accounts.",
		pt:   "POST tem a sua própria conta LOGIN, que continua a funcionar. Se for a mesma pessoa, bloqueie-a nas contas do posto.",
	}
	unreported = doubt{
		code: "accounts_unknown",
		fr:   "POST n’a pas déclaré ses comptes. Demandez-lui s’il a un compte LOGIN.",
		en:   "POST has not reported its accounts. Ask there whether it has an account LOGIN.",
		pt:   "POST não comunicou as suas contas. Pergunte lá se existe uma conta LOGIN.",
	}
)

// FindEdgePost returns the name of the edge post at which an account signs in, or "".
func (k *Known) FindEdgePost(u *watchlist.User) string {
	for i := range k.edges {
		if u.IsStaffOf(k.edges[i].Name) {
			return k.edges[i].Name
		}
	}
	return ""
}

// WarnOfPosts says where an account does not work as its record at home suggests.
func (k *Known) WarnOfPosts(u *watchlist.User) (out []client.OfficeWarning) {
	lacksPassword := u.NeedsPassword() || k.hasPasswordOfRemovedPost(u)
	if lacksPassword && !u.Disabled {
		out = append(out, wordPostWarning(needsPassword, u.Post, u.Login))
	}
	for i := range k.edges {
		p := &k.edges[i]
		if d, ok := findDoubt(p, u); ok {
			out = append(out, wordPostWarning(d, p.Name, u.Login))
		}
	}
	// Most posts have an account "admin", so namesakes matter only for somebody who is disabled or has a post.
	if !u.Disabled && u.Posting.Offices == "" {
		return out
	}
	for _, a := range k.local[watchlist.OfficeKey(u.Login)] {
		if !a.Disabled {
			out = append(out, wordPostWarning(namesake, a.post.Name, a.Login))
		} else if a.post.HasNotHeard(a.PostAccount) {
			out = append(out, wordPostWarning(stillOpen, a.post.Name, a.Login))
		}
	}
	return out
}

// hasPasswordOfRemovedPost reports whether an account's password was chosen at a post that is gone, and so opens nothing.
func (k *Known) hasPasswordOfRemovedPost(u *watchlist.User) bool {
	post := u.Posting.ChosenAt
	return post != "" && !slices.ContainsFunc(k.edges, func(p region.EdgePostStatus) bool { return p.Name == post })
}

// localAccount is a person's account that an edge post has made itself.
type localAccount struct {
	watchlist.PostAccount
	post *region.EdgePostStatus
}

func indexLocalAccounts(edges []region.EdgePostStatus) map[string][]localAccount {
	index := map[string][]localAccount{}
	for i := range edges {
		for _, a := range edges[i].Accounts {
			if !a.Staff && !a.Key && !a.Closed {
				key := watchlist.OfficeKey(a.Login)
				index[key] = append(index[key], localAccount{a, &edges[i]})
			}
		}
	}
	return index
}

// findDoubt returns what keeps a post from holding an account as the home wants it.
func findDoubt(p *region.EdgePostStatus, u *watchlist.User) (doubt, bool) {
	account := watchlist.FindPostAccount(p.Accounts, string(u.ID))
	switch {
	case account.Left && p.HasNotHeard(account):
		return stillOpen, true
	case u.Disabled:
		hasReported := slices.ContainsFunc(p.Accounts, func(a watchlist.PostAccount) bool { return !a.Staff })
		return unreported, p.JoinedAt > 0 && p.AccountsHeard == 0 && !hasReported
	case !watchlist.SameOffice(u.Post, p.Name) || u.NeedsPassword():
		return doubt{}, false
	case !u.CanBeStaff():
		return homeOnly, true
	case !u.IsStaffOf(p.Name):
		return notAssigned, true
	case p.AccountsHeard == 0:
		return takesNoStaff, true
	case p.Unconfirmed:
		return unconfirmed, u.Posting.ChosenHash == ""
	}
	return notHeard, p.HasNotHeard(account)
}

func wordPostWarning(d doubt, post, login string) client.OfficeWarning {
	fill := strings.NewReplacer("POST", post, "LOGIN", login).Replace
	return client.OfficeWarning{Code: d.code, Name: post, Advice: client.Advice{Fr: fill(d.fr), En: fill(d.en), Pt: fill(d.pt)}}
}
