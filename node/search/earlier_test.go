package search

import (
	"log/slog"
	"testing"

	"vigie/models"
	"vigie/watchlist"
)

func TestUpgradeKeepsTheSecondCalibration(t *testing.T) {
	const model, released = models.DlibModel + "+reid-0095/1", "cff25178adad1"
	today, err := models.BuiltinCalibration(model)
	if err != nil || today.Version() == released {
		t.Fatalf("the program brings no newer calibration: %v", err)
	}
	old := watchlist.CalibrationDecision{Version: models.EarlierVersion, Model: models.DlibModel}
	other := watchlist.CalibrationDecision{Version: "c000000000000", Model: models.DlibModel}
	adopted := watchlist.CalibrationDecision{Version: today.Version(), Model: model}
	for what, c := range map[string]struct {
		history []watchlist.CalibrationDecision
		want    string
	}{
		"an upgraded cluster":        {[]watchlist.CalibrationDecision{old}, released},
		"after adopting dlib's":      {[]watchlist.CalibrationDecision{old, other}, released},
		"after adopting the new one": {[]watchlist.CalibrationDecision{old, adopted}, today.Version()},
		"a new cluster":              {[]watchlist.CalibrationDecision{other}, today.Version()},
	} {
		m, err := NewManager(Options{
			Shipped: fileOf(t, today.Data()), Earlier: models.EarlierCalibration(model), Model: model, Logger: slog.New(slog.DiscardHandler),
		})
		must(t, err)
		m.Decided(c.history)
		if st := m.Status(); st.Used != c.want || st.InForce != c.want {
			t.Errorf("%s: uses %s with %s in force, want %s", what, st.Used, st.InForce, c.want)
		}
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	}
}
