// Package mrz reads the machine-readable zone of travel documents after ICAO
// Doc 9303 parts 3 to 7: TD1 (3 lines of 30), TD2 and MRV-B (2 of 36), TD3 and
// MRV-A (2 of 44). It also reads the French identity card of before 2021 (2 of 36,
// in a layout of its own).
//
// It reads what is printed and restores nothing but line breaks and lost fillers:
// every check digit has a status
// of its own, and likely misreadings of an optical reader are proposed, for a
// person to look at the document: character by character in Document.Repairs, as
// whole zones in which all check digits hold by Propose.
//
// Country codes are those of package country; any other is kept as printed and
// counts as unread.
//
// TestOracle compares the reader with npm's mrz; the reasons of all differences
// are listed there. All functions are safe for concurrent
// use.
//
// The code in chipgroups.go and chiptlv.go reads the data groups that a desk reader takes from the chip of a travel document (ICAO Doc
// 9303-10). Call ReadDG1 for the machine-readable zone and ReadDG2 for the portrait.
//
// The chip's signature (EF.SOD) is not verified, so nothing here shows that a document is genuine.
// A file has at most MaxChipBytes. The readers follow a fixed path of tags without recursion, and
// decode no pixels. Their errors never hold what was read.
package mrz
