package demo

import (
	"crypto/subtle"
	"net/http"
)

// secretParameter carries the printed secret in the address that a visitor opens first.
const secretParameter = "secret"

// admit lets a request through if the visitor has the secret, and no other site's page has sent it. Coming from this machine
// proves nothing, because a proxy on it makes every stranger look local.
func (s *StartPage) admit(next http.Handler) http.Handler {
	return http.NewCrossOriginProtection().Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case isFromOtherSite(r):
			http.Error(w, "Another site's page cannot use the demonstration.", http.StatusForbidden)
		case s.isSecret(r.URL.Query().Get(secretParameter)):
			s.setCookie(w, secretParameter, s.Secret)
			http.Redirect(w, r, Path, http.StatusSeeOther)
		case s.isSecret(s.readCookie(r, secretParameter)):
			next.ServeHTTP(w, r)
		default:
			http.Error(w, "Open the address with the secret that 'vigie demo' has printed.", http.StatusForbidden)
		}
	}))
}

// isFromOtherSite reports whether another page has caused the request. A link to the start page is harmless, since it does nothing.
func isFromOtherSite(r *http.Request) bool {
	switch r.Header.Get("Sec-Fetch-Site") {
	case "", "none", "same-origin":
		return false
	}
	isStart := r.URL.Path == Path || (r.URL.Path == "/" && !r.URL.Query().Has(consoleParameter))
	return !isStart || r.Header.Get("Sec-Fetch-Dest") != "document"
}

func (s *StartPage) isSecret(text string) bool {
	return text != "" && subtle.ConstantTimeCompare([]byte(text), []byte(s.Secret)) == 1
}

// nameCookie puts the port into the name, because two demonstrations on one machine share their cookies.
func (s *StartPage) nameCookie(name string) string { return "vigie-demo-" + s.Port + "-" + name }

func (s *StartPage) setCookie(w http.ResponseWriter, name, value string) {
	http.SetCookie(w, &http.Cookie{Name: s.nameCookie(name), Value: value, Path: "/", HttpOnly: true, SameSite: http.SameSiteLaxMode})
}

func (s *StartPage) readCookie(r *http.Request, name string) string {
	cookie, err := r.Cookie(s.nameCookie(name))
	if err != nil {
		return ""
	}
	return cookie.Value
}
