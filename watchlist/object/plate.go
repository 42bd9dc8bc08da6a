package object

import (
	"regexp"
	"strings"
)

var (
	// numberLabel and vehicleLabel match in folded texts.
	numberLabel = regexp.MustCompile(`\b(?:immat[a-z]*|matricul[a-z]*|plaque|plate|placa|regist[a-z]*|reg|numero)\b\.?|` +
		`\bn ?[°º]|\bno\b[. ]`)
	vehicleLabel = regexp.MustCompile(`\b(?:vehicule|voiture|camion|camionnette|moto|taxi|bus|minibus|car|van|vehicle|truck|viatura|` +
		`veiculo|carro|vehiculo|coche|4x4|pick.?up|toyota|peugeot|renault|mercedes|nissan|bmw|kia|daf|ktm|tvs)\b`)
	// plateInText matches the region's usual plates among other words: DK-1234-AB, BJL 1234 A, 1234 AB 00, 12-34-CD and DK-1234.
	plateInText = regexp.MustCompile(`\b[a-z]{1,3}-\d{3,5}(?:-[a-z]{1,3}\d?| [a-z]{1,2})?\b|` +
		`\b[a-z]{2,3}[ .]?\d{3,4}[ .-]?[a-z]{1,2}\d?\b|\b\d{4}[ -]?[a-z]{2}[ -]?\d\d\b|\b\d\d-\d\d-[a-z]{2}\b`)
	longWord = regexp.MustCompile(`\pL{4}`)
)

func dropPlateLabels(folded string) string {
	return vehicleLabel.ReplaceAllString(numberLabel.ReplaceAllString(folded, " "), " ")
}

func listPlateForms(text string) (forms []form) {
	text = dropPlateLabels(text)
	if whole := joinWords(text); len(whole) >= 4 && strings.ContainsAny(whole, "0123456789") {
		forms = append(forms, form{text: whole})
	}
	for _, plate := range findPlates(text) {
		forms = append(forms, form{text: joinWords(plate)})
	}
	return forms
}

// findPlates returns the number plates in a text, in capitals. A make and model, such as "Peugeot 504", is none.
func findPlates(text string) (found []string) {
	text = dropPlateLabels(fold(text))
	whole := joinWords(text)
	digits := len(nonDigits.ReplaceAllString(whole, ""))
	if digits >= 3 && digits < len(whole) && len(whole) >= 6 && len(whole) <= 9 && !longWord.MatchString(text) {
		return []string{strings.ToUpper(strings.Trim(text, " :.-()"))}
	}
	for rest := text; ; {
		at := plateInText.FindStringIndex(rest)
		if at == nil {
			return found
		}
		plate := rest[at[0]:at[1]]
		if rest = rest[at[1]:]; !plateTail.MatchString(rest) {
			found = append(found, strings.ToUpper(plate))
		} else if space := strings.LastIndex(plate, " "); space >= 0 {
			rest = plate[space:] + rest
		}
	}
}

// plateTail follows a match that was a model and the first letters of the plate, as in "GLE 350 DK-1234-AB".
var plateTail = regexp.MustCompile(`^(?:-\d{3,4}| \d{3,4} [a-z]{1,2}\b)`)
