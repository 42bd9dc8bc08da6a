package oversight

import "testing"

func TestAuditCellsKeepAllDigits(t *testing.T) {
	if got := numberCell(0.6912345678901234) + " " + numberCell(int64(812)) + " " + numberCell(int64(0)); got != "0.6912345678901234 812 -" {
		t.Error(got)
	}
	if got := versions(map[string]string{"encoder": "e", "calibration": "c"}); got != "calibration=c encoder=e" {
		t.Error(got)
	}
}
