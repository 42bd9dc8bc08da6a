package audit

import "testing"

func TestAuditCellsKeepAllDigits(t *testing.T) {
	if got := formatNumber(0.6912345678901234) + " " + formatNumber(int64(812)) + " " + formatNumber(int64(0)); got !=
		"0.6912345678901234 812 -" {
		t.Error(got)
	}
	if got := formatVersions(map[string]string{"encoder": "e", "calibration": "c"}); got != "calibration=c encoder=e" {
		t.Error(got)
	}
}
