package account

import (
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// ListOffices lists the known posts, and for whoever manages the accounts also the services.
func (h *Handler) ListOffices(ctx context.Context, _ gen.ListOfficesRequestObject) (gen.ListOfficesResponseObject, error) {
	c := request.CallOf(ctx)
	c.SetStamp(h.Node.Consensus.Stamp())
	known, err := h.Offices.Read()
	if err != nil {
		return nil, err
	}
	out := gen.ListOffices200JSONResponse{Posts: known.Posts, Services: []string{}, Warnings: []client.OfficeWarning{}}
	if account.Allowed(c.Caller.Principal, account.AccountsManage) {
		out.Services, out.Warnings = known.Services, known.WarnOfRules()
	}
	return out, nil
}

// normaliseService returns a service's name as accounts store it, which is "" for the service that runs the cluster. Another spelling of
// that service is refused, because a guess could give its rights away.
func (h *Handler) normaliseService(name string) (string, error) {
	host := h.Node.Cluster.Origin()
	switch {
	case name == "" || sharing.SameService(name, host.Authority):
		return "", nil
	case watchlist.SameOffice(name, host.Authority):
		return "", request.FailField("invalid", "/authority", "like_host",
			"this reads like "+host.Authority+", which runs the cluster: leave the service out to give its rights, or use another name")
	case watchlist.OfficeKey(name) == "":
		return "", request.FailField("invalid", "/authority", "malformed", "a service's name needs a letter or a digit")
	}
	return name, nil
}
