package api

import (
	"fmt"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
)

// formWords says in words what the contract's formats and usual patterns ask for.
var formWords = map[string]string{
	"date-time":    "write a date with its time, such as 2028-12-26T23:59:59Z",
	"date":         "write the date as YYYY-MM-DD, such as 2028-12-26",
	"byte":         "encode the bytes in base64",
	`\S`:           "write more than spaces",
	`^[A-Z]{1,3}$`: "write the country's ISO 3166-1 alpha-3 or ICAO code in capitals, such as SEN",
	`^https://`:    "give an address that begins with https://",

	`^[0-9]{4}(-[0-9]{2}(-[0-9]{2})?)?$`: "write the date with the year first: 1984-03-17, 1984-03 or 1984",
	`^[0-9]{4}-(0[1-9]|1[0-2])$`:         "write the month as YYYY-MM, such as 2026-11",
	`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`:  "use at most 64 letters A to Z, digits, dots, hyphens and underscores",
}

// describeForm says how a text must be written.
func describeForm(s *openapi3.Schema) string {
	if words := formWords[s.Format+s.Pattern]; words != "" {
		return words
	}
	if s.Pattern == "" {
		return "write a value of the format " + s.Format
	}
	if strings.HasPrefix(s.Pattern, "^[A-Z]{1,3}-[0-9a-f]{8}") {
		return "give the whole id, which is a country's code and a UUID"
	}
	return "write a text that matches " + s.Pattern
}

// describeSize words a limit on the length of a text, a list or an object; rule is the contract's keyword.
func describeSize(bound, rule string, limit uint64) string {
	unit := map[string]string{"Length": "characters", "Items": "items", "Properties": "fields"}[rule[len("min"):]]
	return fmt.Sprintf("give %s %d %s", bound, limit, unit)
}

// describeRange says which numbers are allowed.
func describeRange(s *openapi3.Schema) string {
	words := "give a number"
	if s.Min != nil {
		words += fmt.Sprintf(" from %v", *s.Min)
	}
	if s.Max != nil {
		words += fmt.Sprintf(" up to %v", *s.Max)
	}
	return words
}
