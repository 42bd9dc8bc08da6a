package cli

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/lazyregexp"
	"vigie/internal/texts"
	"vigie/watchlist"
)

// Language is the language of one output. Its methods take English texts and the contract's codes.
type Language string

// The languages.
const (
	English    Language = "en"
	French     Language = "fr"
	Portuguese Language = "pt"
)

var languages = []string{string(English), string(French), string(Portuguese)}

// AddLanguageFlag adds --lang to a command and its subcommands.
func (env *Env) AddLanguageFlag(cmd *cobra.Command) {
	cmd.PersistentFlags().StringVar(&env.lang, "lang", "", "language of leads, hits and entries: en, fr or pt (default: the locale's)")
	ChoiceFlag(cmd, "lang", Choose(languages...))
}

// Language returns the language that --lang or the locale asks for, and English for any other.
func (env *Env) Language() Language {
	locale := cmp.Or(env.lang, env.Getenv("LC_ALL"), env.Getenv("LC_MESSAGES"), env.Getenv("LANG"))
	if end := strings.IndexAny(locale, "_-.@"); end >= 0 {
		locale = locale[:end]
	}
	if l := Language(locale); l == French || l == Portuguese {
		return l
	}
	return English
}

// languageAnnotation is the key under which a command says whether it and its subcommands are translated.
const languageAnnotation = "translated"

// Translated marks a command whose subcommands print through a Printer, so that their errors are translated too.
func Translated(cmd *cobra.Command) *cobra.Command { return annotateLanguage(cmd, "yes") }

// InEnglish excepts a subcommand from Translated.
func InEnglish(cmd *cobra.Command) *cobra.Command { return annotateLanguage(cmd, "no") }

func annotateLanguage(cmd *cobra.Command, value string) *cobra.Command {
	if cmd.Annotations == nil {
		cmd.Annotations = map[string]string{}
	}
	cmd.Annotations[languageAnnotation] = value
	return cmd
}

func isTranslated(cmd *cobra.Command) bool {
	for ; cmd != nil; cmd = cmd.Parent() {
		if value, ok := cmd.Annotations[languageAnnotation]; ok {
			return value == "yes"
		}
	}
	return false
}

// Word translates a label or a code, and keeps the spaces around it. What has no translation stays as it is.
func (l Language) Word(word any) string {
	text := fmt.Sprint(word)
	if l == English {
		return text
	}
	key := strings.TrimSpace(text)
	return strings.Replace(text, key, cmp.Or(l.Say(texts.Get(key)), l.Say(texts.Label(key)), key), 1)
}

// Words translates codes and joins them with commas.
func Words[T ~string](l Language, codes []T) string {
	return strings.Join(watchlist.Map(codes, func(code T) string { return l.Word(code) }), ", ")
}

// Text translates a format and fills it in.
func (l Language) Text(format string, args ...any) string {
	return fmt.Sprintf(l.Word(format), args...)
}

// sentenceValues matches what varies in a sentence: an id, a code point, a quotation, a number, or the flag that it begins with.
var sentenceValues = lazyregexp.New(`^--[a-z-]+|\b[A-Z]{1,3}-[0-9a-f-]{36}|U\+[0-9A-F]+|"[^"]*"|\b[0-9]+(\.[0-9]+)?\b`)

// Sentence translates a finished English sentence, such as a node's. The table has it with %s for each value. Without a
// translation it returns the sentence and false.
func (l Language) Sentence(english string) (string, bool) {
	if l == English || english == "" {
		return english, true
	}
	var values []any
	format := l.Say(texts.Get(sentenceValues.ReplaceAllStringFunc(english, func(value string) string {
		values = append(values, value)
		return "%s"
	})))
	if format == "" {
		return english, false
	}
	return fmt.Sprintf(format, values...), true
}

// SentenceOr translates a node's sentence, and falls back on the word for its code rather than on another language.
func (l Language) SentenceOr(english string, code any) string {
	if text, ok := l.Sentence(english); ok {
		return text
	}
	return l.Word(code)
}

// Say picks from a text of the catalogue.
func (l Language) Say(text texts.Text) string { return text.In(string(l)) }

// Advice picks from a text that the node gives in all languages.
func (l Language) Advice(a client.Advice) string {
	return l.Say(texts.Text{French: a.Fr, English: a.En, Portuguese: a.Pt})
}

// Duration is FormatDuration in this language.
func (l Language) Duration(d time.Duration) string {
	text, _ := l.Sentence(FormatDuration(d)) // The other units are the same in all languages.
	return text
}

// NumberRange formats a document number, or a range of numbers if to is not empty.
func (l Language) NumberRange(from, to string) string {
	if to == "" {
		return from
	}
	return l.Text("%s to %s", from, to)
}
