package access

import (
	"slices"

	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/watchlist"
)

// WarnOfAccount returns the doubts about the role, post and service that an account or key is about to get. Each may be empty.
func (k *Known) WarnOfAccount(role watchlist.Role, post, service string) (out []client.OfficeWarning) {
	if role != "" && len(account.Granted(watchlist.Principal{Role: role})) == 0 {
		out = append(out, newWarning("no_rights", string(role), nil))
	}
	if post != "" && !watchlist.HasOffice(k.Posts, post) {
		out = append(out, newWarning("new_post", post, k.Posts))
	}
	if service != "" && !watchlist.HasOffice(k.Services, service) {
		out = append(out, newWarning("new_service", service, k.Services))
	}
	return append(out, k.flagService(service)...)
}

// ListFlags returns the services on which an administrator must decide.
func (k *Known) ListFlags() (out []client.OfficeWarning) {
	return watchlist.FlatMap(k.guests, k.flagService)
}

// IsFlagged reports whether an administrator must decide on the service of an account or key.
func (k *Known) IsFlagged(service string) bool {
	return watchlist.HasOffice(k.guests, service) && len(k.flagService(service)) > 0
}

func (k *Known) flagService(service string) []client.OfficeWarning {
	switch {
	case service == "":
		return nil
	case watchlist.SameOffice(service, k.host):
		return []client.OfficeWarning{newWarning("like_host", service, nil)}
	case k.rules.Overlooks(service):
		return []client.OfficeWarning{newWarning("no_rule", service, k.Services)}
	}
	return nil
}

// WarnOfRules returns the flags, and the doubts about the names in the sharing rules.
func (k *Known) WarnOfRules() []client.OfficeWarning {
	out := append([]client.OfficeWarning{}, k.ListFlags()...)
	staffed := slices.Concat([]string{k.host}, k.guests)
	for _, service := range k.Services {
		if !watchlist.HasOffice(staffed, service) {
			out = append(out, newWarning("unused_service", service, staffed))
		}
		if len(k.rules.ListSpellings(service)) > 1 {
			out = append(out, newWarning("two_spellings", service, nil))
		}
	}
	return out
}

// newWarning words a doubt about a name, and suggests the nearest of the candidates.
func newWarning(code, name string, candidates []string) client.OfficeWarning {
	advice := texts.Find("office_warning", code).Fill(name)
	nearest := findNearest(name, candidates)
	if nearest != "" {
		advice = texts.Join(advice, texts.Get("access.did_you_mean", nearest))
	}
	return client.OfficeWarning{Code: code, Name: name, Nearest: nearest, Advice: wire.AdviceOut(advice)}
}
