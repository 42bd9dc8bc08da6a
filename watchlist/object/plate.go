package object

import (
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
)

var (
	// numberLabel and vehicleLabel match in folded texts.
	numberLabel = lazyregexp.New(`\b(?:immat[a-z]*|matricul[a-z]*|plaque|plate|placa|regist[a-z]*|reg|numero)\b\.?|` +
		`\bn ?[°º]|\bno\b[. ]`)
	vehicleLabel = lazyregexp.New(`\b(?:vehicule|voiture|camion|camionnette|moto|taxi|bus|minibus|car|van|vehicle|truck|viatura|` +
		`veiculo|carro|vehiculo|coche|4x4|pick.?up|toyota|peugeot|renault|mercedes|nissan|bmw|kia|daf|ktm|tvs)\b`)
	// plateInText matches the region's usual plates among other words: DK-1234-AB, BJL 1234 A, 1234 AB 00, 12-34-CD and DK-1234.
	plateInText = lazyregexp.New(`\b[a-z]{1,3}-\d{3,5}(?:-[a-z]{1,3}\d?| [a-z]{1,2})?\b|` +
		`\b[a-z]{2,3}[ .]?\d{3,4}[ .-]?[a-z]{1,2}\d?\b|\b\d{4}[ -]?[a-z]{2}[ -]?\d\d\b|\b\d\d-\d\d-[a-z]{2}\b`)
	longWord = lazyregexp.New(`\pL{4}`)
	// wordOrBracket matches what no plate holds: a long word without a digit, such as a make or a colour, and punctuation.
	wordOrBracket = lazyregexp.New(`\b[a-z]{4,}\b|[^\x00-\x7f]{4,}|[(),;:]`)
	// plateAfterModel matches a model with a digit before M 4513 MD, ST-45-AB, 12345-A-6 or 1234 BCD.
	plateAfterModel = lazyregexp.New(`(?:[a-z]\d+|\d{3}) +` +
		`([a-z] \d{4} [a-z]{2}|[a-z]{2}-\d\d-[a-z]{2}|\d{3,5}-\pL-\d\d?|\d{4} ?[a-z]{3})$`)
	shortPlate = lazyregexp.New(`^[a-z]{2}\d\d[a-z]{2}$`)
	modelYear  = lazyregexp.New(`(?:^| )(?:19[89]|20[0-3])\d$`)
	// vin matches a vehicle identification number (ISO 3779) with its label.
	vin = lazyregexp.New(`\b(?:(?:vin|niv)[ :.n°ºo]*)?[a-z\d]{17}\b`)
)

const vinLength = 17

func dropPlateLabels(folded string) string {
	return vehicleLabel.ReplaceAllString(numberLabel.ReplaceAllString(folded, " "), " ")
}

func listPlateForms(text string) (forms []form) {
	text = dropPlateLabels(text)
	if whole := joinWords(text); len(whole) >= 4 && strings.ContainsAny(whole, "0123456789") && !isPlaceholder(whole) {
		forms = append(forms, form{text: whole})
	}
	for _, plate := range findPlates(text) {
		if !isPlaceholder(plate) {
			forms = append(forms, form{text: joinWords(plate)}, form{text: joinGroups(plate)})
		}
	}
	return forms
}

// findPlates returns the number plates and VINs in a text, in capitals. A make and model, such as "Peugeot 504", is none.
func findPlates(text string) (found []string) {
	text = vin.ReplaceAllStringFunc(fold(text), func(run string) string {
		number := run[len(run)-vinLength:]
		if digits := countDigits(number); digits < 3 || digits == vinLength {
			return run
		}
		found = append(found, strings.ToUpper(number))
		return " "
	})
	text = dropPlateLabels(text)
	if isPlate(text) && !longWord.MatchString(text) && !plateAfterModel.MatchString(text) {
		return append(found, formatPlate(text))
	}
	if usual := findUsualPlates(text); len(usual) > 0 {
		return append(found, usual...)
	}
	for _, part := range wordOrBracket.Split(text, -1) {
		part = strings.TrimSpace(part)
		// Two short groups beside other words are mostly a model, as in "Sprinter 312 CDI".
		isModel := len(cell.Words(part)) < 3 && len(joinWords(part)) < 7
		if m := plateAfterModel.FindStringSubmatch(part); m != nil {
			found = append(found, formatPlate(m[1]))
		} else if isPlate(part) && !isModel && !modelYear.MatchString(part) {
			found = append(found, formatPlate(part))
		}
	}
	return found
}

func countDigits(text string) int { return len(keepDigits(text)) }

func formatPlate(text string) string { return strings.ToUpper(strings.Trim(text, " :.,;/-()")) }

// isPlate reports whether a text has as many letters and digits as a plate.
func isPlate(text string) bool {
	whole := joinWords(text)
	digits := countDigits(whole)
	hasNumber := digits >= 3 || shortPlate.MatchString(whole)
	return hasNumber && digits < len(whole) && len(whole) >= 6 && len(whole) <= 9
}

// findUsualPlates returns the matches of plateInText in a folded text.
func findUsualPlates(text string) (found []string) {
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
var plateTail = lazyregexp.New(`^(?:-\d{3,4}| \d{3,4} [a-z]{1,2}\b)`)
