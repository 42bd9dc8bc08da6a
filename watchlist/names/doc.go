// Package names turns a person's name into keys that can be compared, and
// compares two names. It is built for West Africa, where one family is Diallo
// in Dakar, Jallow in Banjul and Djaló in Bissau.
//
// A name passes through these steps:
//
//  1. Readings (readings.go): a name with épouse, née, dit, alias, brackets, titles or
//     placeholders stands for several names, and each takes the following steps. Words
//     that have lost their spaces are parted by the words of the other side (spaces.go).
//  2. Folding (fold.go): invalid UTF-8, control and format characters go, case
//     and accents go, ICAO Doc 9303 expansions are kept as a second spelling
//     (Ä is A and AE), Arabic, Ajami, N'Ko and Adlam are written in Latin letters
//     (arabic.go, nko.go, adlam.go), other scripts through a general table. O/ and
//     M/ are Ould and Mint (filiation.go). At most
//     MaxRunes characters and MaxTokens words are read.
//  3. Classes (class.go): honorifics and particles (El Hadji, Cheikh, Ould,
//     Mint, Ben, Al) are optional, never deleted; one letter is an initial. Words
//     that are one name together are joined: Abdou Rahmane, Nour al-Din.
//  4. Keys (phonetic.go): a consonant skeleton and a sound, by rules that cover
//     the French, English, Portuguese, Wolof, Fula and Manding orthographies, so
//     that spellings in no table meet; and the numbers of the spelling families
//     that the word belongs to (families.go, families.tsv; inforce.go with what
//     administrators have added, ADR 0015). A word is also related, at a cost, to the
//     families that it sounds like and to its abbreviations, familiar forms and
//     cognates (relatives.go, relatives.tsv).
//  5. Comparison (similarity.go, compare.go): each word of one name is paired
//     with at most one of the other so that the total is greatest, whatever the
//     order. Further given names cost little (omission.go), a word that is only
//     somewhat like its partner costs much (substitution.go).
//
// Everything is pure: no clock, no randomness, no global state but tables that
// are built once and never change. All functions are safe for concurrent use.
// Equal input gives equal keys on every node that runs the same Version.
//
// The code in slip.go defines a slip of the hand in a word: one letter is added, left out or replaced, or two neighbours change places.
// Words are in lower-case a to z. The index of births retrieves by slips, and the comparison of names weighs them.
package names

// Version names the rules and the table of the release; Table.Version says what
// administrators have added to it. Keys and scores of two versions are not
// comparable: an index is rebuilt when it changes.
const Version = "wa-8"

// MaxRunes is how many characters of a name are read, MaxTokens how many words.
const (
	MaxRunes  = 200
	MaxTokens = 16
)
