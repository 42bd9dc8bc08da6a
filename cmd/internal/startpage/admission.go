package startpage

import (
	"crypto/subtle"
	"net"
	"net/http"
	"net/netip"
	"net/url"
)

// secretParameter carries the printed secret in the address of a visitor who is not at this machine.
const secretParameter = "secret"

// admit lets a request through if the visitor is at this machine or has the secret, and no other site's page has sent it.
func (s *Server) admit(next http.Handler) http.Handler {
	return http.NewCrossOriginProtection().Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case isFromOtherSite(r):
			http.Error(w, "Another site's page cannot use the demonstration.", http.StatusForbidden)
		case s.isSecret(r.URL.Query().Get(secretParameter)):
			s.setCookie(w, secretParameter, s.Secret)
			http.Redirect(w, r, Path, http.StatusSeeOther)
		case isLocal(r) || s.isSecret(s.readCookie(r, secretParameter)):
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

// isLocal reports whether a browser on this machine has asked for this machine. Another host name may be a stranger's that points to
// 127.0.0.1, and a proxy on this machine speaks for somebody else.
func isLocal(r *http.Request) bool {
	if r.Header.Get("Forwarded") != "" || r.Header.Get("X-Forwarded-For") != "" || r.Header.Get("X-Real-Ip") != "" {
		return false
	}
	peer, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil || !peer.Addr().IsLoopback() {
		return false
	}
	host := (&url.URL{Host: r.Host}).Hostname()
	return host == "localhost" || net.ParseIP(host).IsLoopback()
}

func (s *Server) isSecret(text string) bool {
	return text != "" && subtle.ConstantTimeCompare([]byte(text), []byte(s.Secret)) == 1
}

// nameCookie puts the port into the name, because two demonstrations on one machine share their cookies.
func (s *Server) nameCookie(name string) string { return "vigie-demo-" + s.Port + "-" + name }

func (s *Server) setCookie(w http.ResponseWriter, name, value string) {
	http.SetCookie(w, &http.Cookie{Name: s.nameCookie(name), Value: value, Path: "/", HttpOnly: true, SameSite: http.SameSiteLaxMode})
}

func (s *Server) readCookie(r *http.Request, name string) string {
	cookie, err := r.Cookie(s.nameCookie(name))
	if err != nil {
		return ""
	}
	return cookie.Value
}
