package preview

import (
	"context"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/matcher"
	"vigie/node"
	"vigie/node/config"
	"vigie/watchlist"
)

// planSettings has the handler try the values in a draft. A setting changes no record by itself, so its cost is what the services
// will do under it.
func (e *Estimator) planSettings(values map[string]string) plan {
	req := gen.ChangeSettingsRequestObject{Body: &client.SettingsInput{Values: values, Reason: reason}}
	return func(ctx context.Context, t *tally) error {
		if err := e.draft(bind(e.Operations.ChangeSettings, req))(ctx, t); err != nil {
			return err
		}
		planned, err := e.Node.PlanSettings(values)
		if err != nil {
			return err
		}
		before, after := e.Node.Settings(), planned.After
		for _, change := range planned.Changes {
			if config.FindRow(change.Key).IsLessSafe(change.From, change.To) {
				t.count(lessSafe, change.Key, 1)
				t.isIrreversible = t.isIrreversible || strings.HasPrefix(change.Key, "retention.")
			}
		}
		if before.SignIn.Domain != "" && after.SignIn.Domain != before.SignIn.Domain {
			t.count(noPasskeys, "", 1)
		}
		if target := after.Match.TargetFPIR; target != before.Match.TargetFPIR && target > e.Node.ReadRules().TargetFPIR {
			t.count(capped, "", 1)
		}
		if ended := after.Retention.Ended; ended > 0 && (ended < before.Retention.Ended || before.Retention.Ended == 0) {
			due, _, err := e.Node.Retention.ListDue(ended.Std())
			if err != nil {
				return err
			}
			t.countFinal(erased, "", len(due.Entries)+len(due.Reports))
		}
		return e.countForecasts(ctx, t, before.Match, after.Match)
	}
}

// countForecasts counts the entries that begin or cease to raise a lead under other rates.
func (e *Estimator) countForecasts(ctx context.Context, t *tally, before, after config.Match) error {
	if before == after {
		return nil
	}
	rules := e.Node.ReadRules()
	forecastUnder := func(rates config.Match) func(*watchlist.Entry) watchlist.AlertForecast {
		return e.Node.Matcher.ForecastAlertsUnder(func(c *matcher.Config) {
			node.SetRates(c, &rates)
			c.Rules = func() watchlist.SearchRules { return rules } // Otherwise they are read again for each entry.
		})
	}
	forecastBefore, forecastAfter := forecastUnder(before), forecastUnder(after)
	isActive := func(entry *watchlist.Entry) bool { return entry.EffectiveStatus(t.now) == watchlist.StatusActive }
	for entry, err := range e.Node.Registry.EachEntry(ctx, isActive) {
		if err != nil {
			return err
		}
		t.countForecast(forecastBefore(entry), forecastAfter(entry))
	}
	return nil
}
