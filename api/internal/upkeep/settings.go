package upkeep

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/config"
	"vigie/watchlist"
)

// ListSettings returns the settings in force at this node, without the values of secrets.
func (h *Handler) ListSettings(ctx context.Context, _ gen.ListSettingsRequestObject) (gen.ListSettingsResponseObject, error) {
	if err := h.PrepareRead(ctx, h.Node.Consensus.Stamp().Connected, 0); err != nil {
		return nil, err
	}
	in := h.Node.ExplainSettings()
	inFile := map[string]*string{}
	for _, line := range in.ListOverruled() {
		inFile[line.Key] = &line.InFile
	}
	out := gen.ListSettings200JSONResponse{EdgePost: in.Home != nil, Upgrading: in.Home == nil && in.Stored.Revision == 0}
	for _, r := range config.Rows {
		source, section := in.Sources[r.Key], r.Section()
		item := client.Setting{
			Key: r.Key, Section: section, Kind: r.Kind(), Long: r.IsLong, Value: r.Show(source.Value), Default: r.Default,
			Heading: wire.AdviceOut(texts.Find("settings", section)), Label: wire.AdviceOut(r.Label()), Help: wire.AdviceOut(r.Help()),
			FromHome: in.FollowsHome(r), InFile: inFile[r.Key],
		}
		if source.By != "" {
			user, _ := h.Node.Accounts.User(watchlist.UserID(source.By)) // A key, a node and a home go by their ids.
			item.ChangedBy, item.ChangedAt = cmp.Or(user.Login, source.By), wire.TimeAt(source.At)
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

// ChangeSettings changes some of the cluster's settings, all or none.
func (h *Handler) ChangeSettings(ctx context.Context, req gen.ChangeSettingsRequestObject) (gen.ChangeSettingsResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Reason = req.Body.Reason
	if len(req.Body.Values) == 0 {
		return nil, request.FailField("invalid", "/values", "required", "give at least one setting")
	}
	if err := h.PrepareRead(ctx, true, 0); err != nil {
		return nil, err
	}
	plan, err := h.Node.PlanSettings(req.Body.Values)
	if refusal, isRefused := errors.AsType[watchlist.ValidationError](err); isRefused {
		return nil, explainSettings(refusal)
	} else if err != nil {
		return nil, err
	}
	c.Event.Changes = plan.DescribeChanges()
	if _, err := h.Propose(ctx, request.Idempotency{}, plan.Command); err != nil {
		return nil, err
	}
	return gen.ChangeSettings200JSONResponse{Changes: wire.Map(plan.Changes, func(c config.Change) client.SettingChange {
		return client.SettingChange{Key: c.Key, From: c.From, To: c.To}
	})}, nil
}

// explainSettings gives each refused value its remedy in all languages.
func explainSettings(refusal watchlist.ValidationError) error {
	problem := request.Fail("invalid")
	problem.Fields = request.ConvertFields(refusal)
	for i, f := range problem.Fields {
		problem.Fields[i].Advice = wire.AdviceOut(config.TranslateRemedy(strings.TrimPrefix(f.Pointer, "/values/"), f.Detail))
	}
	return problem
}
