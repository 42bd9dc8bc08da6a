package listfile

import (
	"bytes"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/sheet"
)

var errOFAC = sheet.Error{Line: 1, Detail: "this is a file of OFAC, which is not read: " +
	"import the same list in the FollowTheMoney format, such as entities.ftm.json of us_ofac_sdn from OpenSanctions, " +
	"or the CSV file of the US consolidated screening list"}

var (
	ofacRoot = lazyregexp.New(`<(\w+:)?(sdnList|sanctionsData)[\s>]|<(\w+:)?Sanctions\s[^>]*(?i:ofac|un\.org/sanctions)|` +
		`<DistinctParties`)
	// ofacRow matches the first line of OFAC's tables, which have no headers, begin with a number and write -0- for nothing.
	ofacRow = lazyregexp.New(`^\d+[,|@].*[,|@]"?-0- ?"?([,|@]|\s*$)`)
)

// isOFAC reports whether the start of a file is that of a list in one of OFAC's own formats. Its table is read like any
// other if the caller names the columns.
func isOFAC(start []byte, namesColumns bool) bool {
	if bytes.HasPrefix(start, []byte("<")) {
		return ofacRoot.Match(start)
	}
	first, _, _ := bytes.Cut(start, []byte("\n"))
	return ofacRow.Match(first) && !namesColumns
}
