// Package ocrb draws characters of OCR-B, the typeface of machine-readable zones.
//
// glyphs.py renders glyphs.png from Debian's fonts-ocr-b 0.3, because x/image cannot read that
// font's 8 and <. The shapes are by Norbert Schwarz, who permits use, change and distribution
// without limitation. Matthew Skala made the font of them and put his work in the public domain.
package ocrb
