package demo

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"

	"vigie/api/client"
	"vigie/internal/texts"
)

// Path is the address of the start page.
const Path = "/demo/"

const (
	// consoleParameter asks for the console at "/", where a visitor is otherwise sent to the start page.
	consoleParameter = "console"
	roleCookie       = "role"
	maxPhotoBytes    = 8 << 20
)

// ErrUnknown is a Demo's answer to a role, an action or a photo that it does not have.
var ErrUnknown = errors.New("the demonstration has nothing of that name")

// Demo is the running demonstration.
type Demo interface {
	// Describe returns what the page shows of it, to be sent as JSON.
	Describe() any
	// SignIn makes sure that the role has a session, and returns the id of its account.
	SignIn(ctx context.Context, role string) (string, error)
	// Route says where a role's requests go. Those of an unknown role go to the centre, without a session.
	Route(role string) Route
	// Run runs an action of the tour, and returns the id of the entry or record that is to be shown next, if there is one.
	Run(ctx context.Context, action string, photo []byte) (string, error)
	// ReadPhoto returns the JPEG that a traveller of the tour brings to the desk.
	ReadPhoto(traveller string) ([]byte, error)
}

// Route is a running node, and the token of a session there.
type Route struct {
	// Address is host:port.
	Address   string
	Transport http.RoundTripper
	Token     string
}

// StartPage answers the visitor's browser.
type StartPage struct {
	Demo Demo
	// Secret admits a visitor.
	Secret string
	// Port is the port that the server listens on.
	Port string
	// Lasting are the console's requests that the page refuses, as patterns of http.ServeMux. No step could take them back.
	Lasting []string
}

// Handler returns the handler of all requests. An action that has begun runs until ctx ends, even if the visitor closes the tab.
func (s *StartPage) Handler(ctx context.Context) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+Path, servePage)
	mux.HandleFunc("GET "+Path+"api/state", func(w http.ResponseWriter, _ *http.Request) { reply(w, s.Demo.Describe(), nil) })
	mux.HandleFunc("GET "+Path+"api/photos/{traveller}", s.servePhoto)
	mux.HandleFunc("POST "+Path+"api/roles/{role}", s.chooseRole)
	mux.HandleFunc("POST "+Path+"api/actions/{action}", func(w http.ResponseWriter, r *http.Request) { s.runAction(ctx, w, r) })
	// The console's offline copy would answer in place of the start page.
	mux.Handle("GET /worker.js", http.NotFoundHandler())
	for _, pattern := range s.Lasting {
		mux.HandleFunc(pattern, refuseLasting)
	}
	mux.HandleFunc("/", s.serveConsole)
	admitted := s.admit(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == Path+"health" { // A container's health check has no secret.
			w.WriteHeader(http.StatusNoContent)
			return
		}
		if r.Header.Get("Authorization") != "" {
			// A program with a key of its own gets what the node gives that key, and nothing of the demonstration's.
			forward(w, r, s.Demo.Route(""))
			return
		}
		admitted.ServeHTTP(w, r)
	})
}

func (s *StartPage) chooseRole(w http.ResponseWriter, r *http.Request) {
	role := r.PathValue("role")
	id, err := s.Demo.SignIn(r.Context(), role)
	if err == nil {
		s.setCookie(w, roleCookie, role)
	}
	reply(w, id, err)
}

func (s *StartPage) runAction(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	photo, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxPhotoBytes))
	if err != nil {
		http.Error(w, "The photo is incomplete or larger than 8 MiB. Choose a smaller one.", http.StatusRequestEntityTooLarge)
		return
	}
	id, err := s.Demo.Run(ctx, r.PathValue("action"), photo)
	reply(w, id, err)
}

func (s *StartPage) servePhoto(w http.ResponseWriter, r *http.Request) {
	photo, err := s.Demo.ReadPhoto(r.PathValue("traveller"))
	if err != nil {
		reply(w, nil, err)
		return
	}
	w.Header().Set("Content-Type", "image/jpeg")
	_, _ = w.Write(photo) // A browser that has gone cannot be told.
}

func reply(w http.ResponseWriter, value any, err error) {
	w.Header().Set("Cache-Control", "no-store")
	switch {
	case errors.Is(err, ErrUnknown):
		http.Error(w, err.Error(), http.StatusNotFound)
	case err != nil:
		http.Error(w, err.Error(), http.StatusBadGateway)
	default:
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(value) // A browser that has gone cannot be told.
	}
}

// refuseLasting answers as a node refuses, so that the console shows the reason.
func refuseLasting(w http.ResponseWriter, _ *http.Request) {
	why := texts.Get("demo.lasting")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(http.StatusConflict)
	_ = json.NewEncoder(w).Encode(client.Problem{ // A browser that has gone cannot be told.
		Type: "urn:vigie:problem:conflict", Title: "Conflict", Status: http.StatusConflict, Code: "conflict", Detail: why.English,
		Advice: client.Advice{Fr: why.French, En: why.English, Pt: why.Portuguese},
	})
}

func (s *StartPage) serveConsole(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/" && !r.URL.Query().Has(consoleParameter) {
		http.Redirect(w, r, Path, http.StatusSeeOther)
		return
	}
	forward(w, r, s.Demo.Route(s.readCookie(r, roleCookie)))
}

// forward passes a request on to a node. No cookie passes in either direction, so the route alone says who is signed in.
func forward(w http.ResponseWriter, r *http.Request, route Route) {
	proxy := httputil.ReverseProxy{
		Transport: route.Transport,
		// A killed node is part of the tour, and no error for the terminal.
		ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError),
		Rewrite: func(p *httputil.ProxyRequest) {
			p.SetURL(&url.URL{Scheme: "https", Host: route.Address})
			p.Out.Header.Del("Cookie")
			p.Out.Header.Del("Origin")
			if route.Token != "" {
				p.Out.Header.Set("Authorization", "Bearer "+route.Token)
			}
		},
		ModifyResponse: func(res *http.Response) error {
			res.Header.Del("Set-Cookie")
			// The start page shows the console in a frame.
			res.Header.Set("X-Frame-Options", "SAMEORIGIN")
			policy := res.Header.Get("Content-Security-Policy")
			res.Header.Set("Content-Security-Policy", strings.Replace(policy, "frame-ancestors 'none'", "frame-ancestors 'self'", 1))
			return nil
		},
	}
	proxy.ServeHTTP(w, r)
}
