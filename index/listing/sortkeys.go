package listing

import (
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// foldSurnameFirst returns the sort key of a name. Unless the surname is recorded, it stands before a comma, or is the first word in
// capitals, or else the last word.
func foldSurnameFirst(n watchlist.Name) string {
	surname := n.Surname
	if surname == "" && !strings.Contains(n.Full, ",") {
		hasLower := n.Full != strings.ToUpper(n.Full)
		for word := range strings.FieldsSeq(n.Full) {
			surname = word
			if hasLower && len(strings.Trim(word, ".")) > 1 && word == strings.ToUpper(word) {
				break
			}
		}
	}
	return cell.Fold(strings.TrimSpace(surname + " " + n.Full))
}

// foldNumbered returns a sort key in which 9 comes before 10, since each number follows its length.
func foldNumbered(text string) string {
	var key strings.Builder
	for text = cell.Fold(text); text != ""; {
		rest := strings.TrimLeft(text, "0123456789")
		if len(rest) == len(text) {
			key.WriteByte(text[0])
			text = text[1:]
			continue
		}
		number := strings.TrimLeft(text[:len(text)-len(rest)], "0")
		key.Write([]byte{'0', byte(len(number))})
		key.WriteString(number)
		text = rest
	}
	return key.String()
}
