package api

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"slices"

	"github.com/klauspost/compress/gzhttp"
	"github.com/klauspost/compress/zstd"
	"github.com/labstack/echo/v4"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"vigie/api/console"
	"vigie/api/gen"
	"vigie/api/internal/preview"
	"vigie/api/internal/request"
	"vigie/node"
	"vigie/node/feed/feedserve"
)

const minTLS = tls.VersionTLS13

// Server serves the REST interface and the console. It is safe for concurrent use.
type Server struct {
	node     *node.Node
	opt      Options
	pipeline *request.Pipeline
	handler  http.Handler
	http     *http.Server
}

// New builds the server of a node that has started. It fails when an operation of the contract has no known permission, audit kind or
// route.
func New(n *node.Node, options Options) (*Server, error) {
	opt := options.withDefaults(n)
	if opt.Contract == nil {
		opt.Contract = ReadContract()
	}
	rules, err := opt.Contract.wait()
	if err != nil {
		return nil, err
	}
	pipeline, handlers, err := connect(n, &opt, rules.validator)
	if err != nil {
		return nil, err
	}
	pipeline.Operations = request.FitPhoto(rules.operations, n.Config.Faces.MaxBytes)
	s := &Server{node: n, opt: opt, pipeline: pipeline}
	operations := preview.Answers{StrictServerInterface: handlers, Estimator: handlers.Estimator}
	e := s.newRouter(operations)
	if err := request.CheckRoutes(rules.operations, listRoutes(e)); err != nil {
		return nil, err
	}
	// At its fastest level, zstd leaves some leads as they are, which costs half a second on a thin link.
	level := gzhttp.ZstdCompressionLevel(int(zstd.SpeedDefault))
	compress, err := gzhttp.NewWrapper(gzhttp.MinSize(1024), gzhttp.EnableZstd(true), gzhttp.PreferZstd(true), level)
	if err != nil {
		return nil, fmt.Errorf("set up compression: %w", err)
	}
	s.handler = compress(e)
	s.http = s.httpServer()
	return s, nil
}

// chooseIPExtractor believes a forwarding header only from the given proxies. The limits on failed sign-ins go by the
// client's address, so without that header all clients of a proxy would share them.
func chooseIPExtractor(proxies []netip.Prefix) echo.IPExtractor {
	if len(proxies) == 0 {
		return echo.ExtractIPDirect()
	}
	trust := []echo.TrustOption{echo.TrustLoopback(false), echo.TrustLinkLocal(false), echo.TrustPrivateNet(false)}
	for _, p := range proxies {
		trust = append(trust, echo.TrustIPRange(&net.IPNet{IP: p.Addr().AsSlice(), Mask: net.CIDRMask(p.Bits(), p.Addr().BitLen())}))
	}
	return echo.ExtractIPFromXFFHeader(trust...)
}

// newRouter builds the echo instance: the contract's routes behind all middleware, and the console.
func (s *Server) newRouter(operations gen.StrictServerInterface) *echo.Echo {
	e := echo.New()
	e.HideBanner, e.HidePort = true, true
	e.IPExtractor = chooseIPExtractor(s.node.Config.API.ListProxyRanges())
	e.HTTPErrorHandler = func(err error, ec echo.Context) {
		// The pipeline answers every error; nothing gets here but a broken connection.
		s.node.Log.Debug("unanswered error", slog.String("type", fmt.Sprintf("%T", err)), slog.Bool("committed", ec.Response().Committed))
	}
	s.pipeline.Install(e, operations)
	e.GET("/metrics", echo.WrapHandler(promhttp.HandlerFor(s.opt.Registry, promhttp.HandlerOpts{})))
	e.GET("/openapi.json", s.opt.Contract.serve)
	pages := echo.WrapHandler(console.Handler())
	for _, p := range console.Paths() {
		e.GET(p, pages)
	}
	return e
}

func listRoutes(e *echo.Echo) []string {
	var out []string
	for _, r := range e.Routes() {
		if !slices.Contains(console.Paths(), r.Path) {
			out = append(out, request.RouteKey(r.Method, r.Path))
		}
	}
	return out
}

func (s *Server) httpServer() *http.Server {
	h := &http.Server{
		Handler:           s.handler,
		ReadHeaderTimeout: s.opt.HeaderTimeout,
		ReadTimeout:       s.opt.BodyTimeout,
		WriteTimeout:      answerTimeout,
		IdleTimeout:       idleTimeout,
		ConnState:         feedserve.NoteIdle,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          slog.NewLogLogger(s.node.Log.Handler(), slog.LevelDebug),
	}
	if s.opt.TLS != nil {
		h.TLSConfig = s.opt.TLS.Clone()
		h.TLSConfig.MinVersion = max(h.TLSConfig.MinVersion, minTLS)
	}
	return h
}

// Handler returns the whole HTTP handler, for tests.
func (s *Server) Handler() http.Handler { return s.handler }

// Serve accepts connections on ln until Shutdown is called or ctx ends; it then finishes the requests in flight, for at most
// node.stop_grace, and returns nil. It closes ln. It may be called once.
func (s *Server) Serve(ctx context.Context, ln net.Listener) error {
	failed := make(chan error, 1)
	go func() {
		if s.http.TLSConfig != nil {
			failed <- s.http.ServeTLS(ln, "", "")
			return
		}
		failed <- s.http.Serve(ln)
	}()
	select {
	case err := <-failed:
		if errors.Is(err, http.ErrServerClosed) {
			return nil
		}
		return fmt.Errorf("serve the API: %w", err)
	case <-ctx.Done():
	}
	sctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.node.Config.Node.StopGrace.Std())
	defer cancel()
	err := s.Shutdown(sctx)
	<-failed
	return err
}

// Shutdown turns new connections away (readiness goes first), lets requests in flight finish until ctx ends, and breaks off the rest.
func (s *Server) Shutdown(ctx context.Context) error {
	s.pipeline.Stopping.Store(true)
	if err := s.http.Shutdown(ctx); err != nil {
		s.node.Log.Warn("requests that outlast node.stop_grace are broken off", "error", err)
		return s.http.Close()
	}
	return nil
}
