package sheet

import "strings"

// unknownSymbol stands for a symbol that is neither a tick nor an empty box, so that its cell is not taken for an empty one.
const unknownSymbol = "■"

// symbolFonts has, by font, the characters that are drawn as a tick or a cross, and those drawn as an empty box. It is only read.
var symbolFonts = map[string]struct{ ticks, boxes string }{
	"wingdings":   {"xûüýþ", "opqr¡¨"},
	"wingdings 2": {"OPQRSTUV", "*£"},
	"webdings":    {"ar", "c"},
	"marlett":     {"abr", ""},
	"symbol":      {"Ö´", ""},
}

// formatCheckBox returns the text of a check box.
func formatCheckBox(isChecked bool) string {
	if isChecked {
		return "☒"
	}
	return "☐"
}

// decodeSymbols returns what a text shows in a font. Word stores the characters of a symbol font as they are, or from U+F000 on.
func decodeSymbols(font, text string) string {
	const privateStart, privateEnd = 0xf000, 0xf0ff
	known := symbolFonts[strings.ToLower(font)]
	isAlone := len([]rune(strings.TrimSpace(text))) == 1
	var shown strings.Builder
	for _, r := range text {
		isPrivate := r >= privateStart && r <= privateEnd
		if isPrivate {
			r -= privateStart
		}
		isSymbol := isPrivate || isAlone
		switch {
		case isSymbol && strings.ContainsRune(known.ticks+known.boxes, r):
			shown.WriteString(formatCheckBox(strings.ContainsRune(known.ticks, r)))
		case isPrivate && r != ' ':
			shown.WriteString(unknownSymbol)
		default:
			shown.WriteRune(r)
		}
	}
	return shown.String()
}
