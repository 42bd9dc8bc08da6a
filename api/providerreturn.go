package api

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode"
)

// The operations that a browser opens as pages, on its way to the identity provider and back.
const (
	opStartProvider  = "startProviderSession"
	opFinishProvider = "finishProviderSession"
)

// maxProviderWords is the most characters of the provider's words that one line of the log takes.
const maxProviderWords = 500

// keepKnownQuery drops from the provider's return what the operation does not know, as RFC 6749, section 4.1.2, demands,
// and what has no value (section 3.1). It shortens the description of an error, whose length has no limit.
func keepKnownQuery(r *http.Request, op *operation) {
	kept := url.Values{}
	// A semicolon in a description is text, and Query would drop the whole parameter for it.
	query, _ := url.ParseQuery(strings.ReplaceAll(r.URL.RawQuery, ";", "%3B")) // What can't be read is unknown too.
	for name, values := range query {
		if slices.Contains(op.query, name) && values[0] != "" {
			kept[name] = values
		}
		if strings.HasPrefix(name, "error") && kept.Has(name) {
			kept.Set(name, neutraliseText(values[0]))
		}
	}
	r.URL.RawQuery = kept.Encode()
}

// neutraliseText makes an identity provider's words fit for the log: one line of bounded length, without control or invisible
// characters.
func neutraliseText(words string) string {
	runes := []rune(words)
	if len(runes) > maxProviderWords {
		runes = append(runes[:maxProviderWords-1], '…')
	}
	for i, r := range runes {
		if !unicode.IsPrint(r) {
			runes[i] = ' '
		}
	}
	return string(runes)
}

// wantsConsole reports whether a refusal goes to a browser on its way to or from the provider, which would show the
// problem as raw JSON.
func wantsConsole(r *http.Request, op *operation) bool {
	return op != nil && (op.id == opStartProvider || op.id == opFinishProvider) && strings.Contains(r.Header.Get("Accept"), "text/html")
}
