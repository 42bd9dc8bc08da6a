package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/labstack/echo/v4"

	"vigie/api/auth"
)

// errPanic is the error of a handler that panicked.
var errPanic = errors.New("panic")

// observe is the outermost middleware: it gives the request its trace id, turns
// errors and panics into problems, counts, and writes the one log line, which
// holds no personal data.
func (s *Server) observe(next echo.HandlerFunc) echo.HandlerFunc {
	return func(ec echo.Context) error {
		op := s.ops[routeKey(ec.Request().Method, ec.Path())]
		c := newCall(op, auth.AddressGroup(ec.RealIP()))
		ctx := withCall(ec.Request().Context(), c)
		ec.SetRequest(ec.Request().WithContext(ctx))
		setSecurityHeaders(ec.Response().Header(), c.trace)
		body := ec.Request().Body

		done := s.metrics.beginRequest(c)
		defer func() { // also when the answer breaks off
			status := ec.Response().Status
			done(status)
			s.logRequest(ctx, c, ec.Request().Method, status)
		}()
		if err := s.catchPanic(c, func() error { return next(ec) }); err != nil {
			s.answerError(ctx, c, ec, err)
			drainBody(ec, body)
		}
		return nil
	}
}

// catchPanic calls run and turns a panic into errPanic, so that the node goes on.
func (s *Server) catchPanic(c *call, run func() error) (err error) {
	defer func() {
		r := recover()
		if r == nil {
			return
		}
		if r == http.ErrAbortHandler {
			panic(r)
		}
		// The value may hold personal data: only the runtime's own errors are
		// shown, of others the type.
		what := fmt.Sprintf("value of type %T", r)
		if re, ok := r.(runtime.Error); ok {
			what = re.Error()
		}
		s.metrics.panics.Inc()
		s.opt.Logger.Error("panic in a request", slog.String("trace", c.trace), slog.String("panic", what), slog.String("stack", string(debug.Stack())))
		err = errPanic
	}()
	return run()
}

// answerError appends the audit event of a failed request and then writes its problem.
func (s *Server) answerError(ctx context.Context, c *call, ec echo.Context, err error) {
	e := asAPIError(err)
	if aerr := s.record(ctx, c, e.code); aerr != nil {
		e = asAPIError(aerr)
	}
	c.outcome = e.code
	if e.status() >= 500 && e.cause != nil && !errors.Is(e.cause, errPanic) {
		s.opt.Logger.ErrorContext(ctx, "request failed", slog.String("trace", c.trace), slog.String("code", e.code), slog.Any("error", e.cause))
	}
	if ec.Response().Committed {
		// The answer has begun: breaking the connection is the only honest sign.
		panic(http.ErrAbortHandler)
	}
	if wantsConsole(ec.Request(), c.op) {
		ec.Response().Header().Set("Location", "/?provider="+e.code)
		ec.Response().WriteHeader(http.StatusSeeOther)
		return
	}
	if werr := e.write(ec.Response(), ec.Request().ProtoMajor, c.trace); werr != nil {
		s.opt.Logger.DebugContext(ctx, "problem not sent", slog.String("trace", c.trace))
	}
}

// drainBytes and drainTimeout bound what is read of a refused body.
const (
	drainBytes   = 16 << 20
	drainTimeout = 500 * time.Millisecond
)

// drainBody sends the answer to a refused HTTP/2 request and reads on for a moment. Resetting the stream at once would discard what
// the client has not read, and curl would lose the answer. net/http does the same for HTTP/1.
func drainBody(ec echo.Context, body io.Reader) {
	if ec.Request().ProtoMajor != 2 || body == http.NoBody {
		return
	}
	rc := http.NewResponseController(ec.Response())
	if rc.Flush() != nil || rc.SetReadDeadline(time.Now().Add(drainTimeout)) != nil {
		return
	}
	// It ends when the client stops sending.
	_, _ = io.Copy(io.Discard, io.LimitReader(body, drainBytes))
}

func (s *Server) logRequest(ctx context.Context, c *call, method string, status int) {
	s.opt.Logger.LogAttrs(ctx, slog.LevelInfo, "request",
		slog.String("operation", c.operationID()), slog.String("method", sanitiseMethod(method)), slog.Int("status", status),
		slog.String("outcome", c.outcome), slog.Float64("ms", float64(time.Since(c.arrived).Microseconds())/1000),
		slog.String("principal", c.caller.ID), slog.String("trace", c.trace))
}

// sanitiseMethod keeps made-up methods out of the log.
func sanitiseMethod(m string) string {
	switch m {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions:
		return m
	}
	return "other"
}

func setSecurityHeaders(h http.Header, trace string) {
	h.Set("X-Trace-Id", trace)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
	h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
	h.Set("Strict-Transport-Security", "max-age=31536000")
}
