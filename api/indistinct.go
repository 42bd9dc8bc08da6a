package api

import (
	"slices"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// codeIndistinct is the warning that an entry's person could pass with a new passport and no question.
const codeIndistinct = "indistinct"

// Distinctness judges whether an entry says enough to raise a lead at a border check. It is cheap enough for every write.
type Distinctness interface {
	// ToAdd names what would make an indistinct entry alert, and returns nil for any other entry.
	ToAdd(e *watchlist.Entry) []watchlist.Settle
}

// AlertForecaster says when entries alert.
type AlertForecaster interface {
	// ForecastAlerts returns a function for one goroutine that judges whole entries on the present list.
	ForecastAlerts() func(e *watchlist.Entry) watchlist.AlertForecast
}

// forecasts says when entries alert, as far as one reader may know. It serves one request.
type forecasts struct {
	forecast func(*watchlist.Entry) watchlist.AlertForecast
	reader   visibility
	now      int64
}

// newForecasts returns the forecasts for a reader. forecaster may be nil.
func newForecasts(forecaster AlertForecaster, reader visibility, now time.Time) forecasts {
	f := forecasts{reader: reader, now: now.UnixMilli()}
	if forecaster != nil {
		f.forecast = forecaster.ForecastAlerts()
	}
	return f
}

// forEntry returns the zero value for an entry that has ended, and for one that the reader sees in part: the condition would tell
// whether the entry has a date of birth, a photo or a document.
func (f forecasts) forEntry(e *watchlist.Entry) watchlist.AlertForecast {
	if f.forecast == nil || e.Ended(f.now) || !f.reader.groupsOf(e).Has(sharing.All) {
		return watchlist.AlertForecast{}
	}
	return f.forecast(e)
}

// narrowFilter limits a filter to the entries that are indistinct, displaced or both, as far as each is asked for.
func (f forecasts) narrowFilter(keep func(*watchlist.Entry) bool, indistinct, displaced bool) func(*watchlist.Entry) bool {
	if !indistinct && !displaced {
		return keep
	}
	return func(e *watchlist.Entry) bool {
		if !keep(e) {
			return false
		}
		forecast := f.forEntry(e)
		return (!indistinct || len(forecast.ToAdd) > 0) && (!displaced || forecast.Displaced)
	}
}

// additionWords has the words for the codes of ToAdd. It is only read.
var additionWords = map[string]string{
	watchlist.SettleBirthOfListed:   "the full date of birth",
	watchlist.SettlePhotoOfListed:   "a photo",
	watchlist.SettleParentsOfListed: "the parents' names",
}

// warnOfIndistinct warns of an entry whose person could pass with a new passport, and says what to add.
func (s *service) warnOfIndistinct(e *watchlist.Entry) []gen.Warning {
	if s.deps.Distinctness == nil || e.Ended(s.opt.Now().UnixMilli()) || e.AlertsAnyway() {
		return nil
	}
	words := mapAll(s.deps.Distinctness.ToAdd(e), func(m watchlist.Settle) string { return additionWords[m.Code] })
	if words = slices.DeleteFunc(words, func(w string) bool { return w == "" }); len(words) == 0 {
		return nil
	}
	last := len(words) - 1
	add := words[last]
	if last > 0 {
		add = strings.Join(words[:last], ", ") + " or " + add
	}
	return []gen.Warning{{
		Pointer: "/names", Code: codeIndistinct,
		Detail: "too many travellers fit this entry, so it raises no lead for a person with a new passport: add " + add,
	}}
}
