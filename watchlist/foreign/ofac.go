package foreign

import (
	"bytes"
	"regexp"

	"vigie/watchlist/sheet"
)

var errOFAC = sheet.Error{Line: 1, Detail: "this is a file of OFAC or of the US consolidated screening list, which is not read: " +
	"import the same list in the FollowTheMoney format, such as entities.ftm.json of us_ofac_sdn or us_trade_csl from OpenSanctions"}

var (
	ofacRoot = regexp.MustCompile(`<(\w+:)?(sdnList|sanctionsData)[\s>]|<(\w+:)?Sanctions\s[^>]*(?i:ofac|un\.org/sanctions)|` +
		`<DistinctParties`)
	// ofacRow matches the first line of OFAC's tables, which have no headers, begin with a number and write -0- for nothing.
	ofacRow    = regexp.MustCompile(`^\d+[,|@].*[,|@]"?-0- ?"?([,|@]|\s*$)`)
	ofacHeader = regexp.MustCompile(`(?i)\bsdn_name\b.*\bsdn_type\b|\bsource\b.*\bentity_number\b.*\b(programs|alt_names)\b`)
)

// isOFAC reports whether the start of a file is that of a list in one of the US government's own formats.
func isOFAC(start []byte) bool {
	if bytes.HasPrefix(start, []byte("<")) {
		return ofacRoot.Match(start)
	}
	first, _, _ := bytes.Cut(start, []byte("\n"))
	return ofacRow.Match(first) || ofacHeader.Match(first)
}
