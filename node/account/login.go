package account

import (
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Logins and posts are normalised here, before a command is proposed. The state machine stores them as they come.

// The errors of ParseLogin and ParsePost. They do not repeat the text.
var (
	ErrLogin = errors.New("use 2 to 64 Latin letters, with or without accents, digits and . _ @ + ' -, beginning with a letter or digit")
	ErrPost  = errors.New("use at most 64 Latin letters, with or without accents, digits, spaces and . _ ' - ( ) , /")
)

const (
	// maxName is the most characters of a login or a post.
	maxName = 64
	// accents are the combining marks that a letter may carry, and maxAccents is how many of them.
	accents    = "\u0300\u0301\u0302\u0303\u0304\u0306\u0307\u0308\u0309\u030a\u030b\u030c\u030f\u0311\u031b\u0323\u0326\u0327\u0328"
	maxAccents = 2
)

// apostrophes maps what keyboards and word processors write for an apostrophe to the plain one.
var apostrophes = strings.NewReplacer("\u2019", "'", "\u2018", "'", "\u02bc", "'")

// plainLetters lists the letters beyond a to z that do not decompose, each with the letters that it may be taken for.
var plainLetters = map[rune]string{
	'æ': "ae", 'œ': "oe", 'ß': "ss", 'ø': "o", 'đ': "d", 'ð': "d", 'ł': "l",
	'ɓ': "b", 'ɗ': "d", 'ɖ': "d", 'ɛ': "e", 'ə': "e", 'ƙ': "k", 'ŋ': "n", 'ɲ': "n", 'ɔ': "o", 'ƴ': "y",
}

// ParseLogin returns the one spelling under which a login is stored: lower case, accents composed, a plain apostrophe.
// It returns ErrLogin for other scripts and for invisible characters, with which one login could pass for another.
func ParseLogin(text string) (string, error) {
	decomposed := strings.ToLower(norm.NFD.String(apostrophes.Replace(text)))
	login := norm.NFC.String(decomposed)
	first, _ := utf8.DecodeRuneInString(decomposed)
	const signs = "._@+'-"
	length := utf8.RuneCountInString(login)
	if length < 2 || length > maxName || strings.ContainsRune(signs, first) || !isSpeltWith(decomposed, isLoginLetter, signs) {
		return "", ErrLogin
	}
	return login, nil
}

// ParsePost returns the name of a border post with accents composed and a plain apostrophe, or ErrPost. It may be empty.
func ParsePost(text string) (string, error) {
	post := norm.NFC.String(apostrophes.Replace(text))
	if utf8.RuneCountInString(post) > maxName || !isSpeltWith(norm.NFD.String(post), isPostLetter, " ._'-(),/") {
		return "", ErrPost
	}
	return post, nil
}

// LookAlike reports whether two logins differ in nothing but accents and the hooks or strokes of letters.
func LookAlike(a, b string) bool { return PlainLogin(a) == PlainLogin(b) }

// PlainLogin returns the form in which logins that look alike are equal.
func PlainLogin(login string) string {
	var plain strings.Builder
	for _, r := range norm.NFD.String(login) {
		if letters, ok := plainLetters[r]; ok {
			plain.WriteString(letters)
		} else if !strings.ContainsRune(accents, r) {
			plain.WriteRune(r)
		}
	}
	return plain.String()
}

func isLoginLetter(r rune) bool { return r >= 'a' && r <= 'z' || plainLetters[r] != "" }

// isPostLetter accepts all of À to ɏ, because the contract always has. One of them decomposes to ʒ.
func isPostLetter(r rune) bool {
	return r >= 'À' && r <= 'ɏ' || r == 'ʒ' || isLoginLetter(unicode.ToLower(r))
}

// isSpeltWith reports whether a decomposed text has nothing but letters with their accents, digits and the given signs.
func isSpeltWith(decomposed string, isLetter func(rune) bool, signs string) bool {
	room := 0 // room is how many accents may still follow.
	for _, r := range decomposed {
		switch {
		case isLetter(r):
			room = maxAccents
		case r >= '0' && r <= '9' || strings.ContainsRune(signs, r):
			room = 0
		case room > 0 && strings.ContainsRune(accents, r):
			room--
		default:
			return false
		}
	}
	return true
}
