package regionalbench

import (
	"encoding/json"
	"fmt"
	"time"

	"vigie/benchmarks"
)

// DocumentLines is the number of reported documents in one request of an import.
const DocumentLines = 500

// EncodeStolenPassports returns the request of an import of n stolen Senegalese passports that begins at the passport first.
func EncodeStolenPassports(first, n int) json.RawMessage {
	now := time.Now().UTC()
	var lines []map[string]any
	for i := first; i < min(first+DocumentLines, n); i++ {
		lines = append(lines, map[string]any{"line": i + 1, "report": map[string]any{
			"type": "passport", "number": benchmarks.MakePassportNumber(i), "issuer": "SEN", "status": "stolen", "specimen": true,
			"reported": now.AddDate(0, -1, 0).Format(time.DateOnly), "reference": fmt.Sprint("PV ", i),
			"keep_until": now.AddDate(benchmarks.ExpireAfter, 0, 0).Format(time.RFC3339),
		}})
	}
	return benchmarks.EncodeJSON(map[string]any{"lines": lines})
}
