package request

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/labstack/echo/v4"

	"vigie/api/gen"
	"vigie/internal/wait"
)

// Pipeline is the middleware around the handlers.
type Pipeline struct {
	*Env
	Audit     *Recorder
	Validator *Validator
	Guard     *Guard
	// Operations are the contract's, by RouteKey.
	Operations map[string]*Operation
	// MaxUploadBytes is how much the bodies in flight may hold together.
	MaxUploadBytes int64

	uploads *UploadRoom
}

// Install registers the handlers at e, behind the middleware. It may be called once.
func (pl *Pipeline) Install(e *echo.Echo, handlers gen.StrictServerInterface) {
	pl.uploads = NewUploadRoom(pl.MaxUploadBytes)
	e.JSONSerializer = serializer{}
	e.Use(pl.observe, pl.Guard.authorise, pl.countUpload, pl.admit, pl.validate)
	gen.RegisterHandlers(e, gen.NewStrictHandler(handlers, []gen.StrictMiddlewareFunc{pl.auditAnswer}))
}

// observe is the outermost middleware: it gives the request its trace id, turns errors and panics into problems, counts, and writes
// the one log line, which holds no personal data.
func (pl *Pipeline) observe(next echo.HandlerFunc) echo.HandlerFunc {
	return func(ec echo.Context) error {
		op := pl.Operations[RouteKey(ec.Request().Method, ec.Path())]
		c := newCall(op, ec.RealIP())
		c.ReadCookie = ec.Request().Cookie
		c.SetWriteDeadline = http.NewResponseController(ec.Response()).SetWriteDeadline
		ctx := WithCall(ec.Request().Context(), c)
		ec.SetRequest(ec.Request().WithContext(ctx))
		setSecurityHeaders(ec.Response().Header(), c.Trace)
		body := ec.Request().Body

		done := pl.Metrics.beginRequest(c)
		defer func() { // also when the answer breaks off
			status := ec.Response().Status
			done(status)
			pl.logRequest(ctx, c, ec.Request().Method, status)
		}()
		if err := pl.CatchPanic(c, func() error { return next(ec) }); err != nil {
			pl.answerError(ctx, c, ec, err)
			drainBody(ec, body)
		}
		return nil
	}
}

// answerError appends the audit event of a failed request and then writes its problem.
func (pl *Pipeline) answerError(ctx context.Context, c *Call, ec echo.Context, err error) {
	e := AsError(err)
	pl.Metrics.countOtherRefusal(e)
	if aerr := pl.Audit.Record(ctx, c, e.Code); aerr != nil {
		e = AsError(aerr)
	}
	c.outcome = e.Code
	if e.Status() >= 500 && e.Cause != nil && !errors.Is(e.Cause, ErrPanic) {
		pl.Logger.ErrorContext(ctx, "request failed", slog.String("trace", c.Trace),
			slog.String("code", e.Code), slog.Any("error", e.Cause))
	}
	if ec.Response().Committed {
		// The answer has begun: breaking the connection is the only honest sign.
		panic(http.ErrAbortHandler)
	}
	if wantsConsole(ec.Request(), c.Operation) {
		ec.Response().Header().Set("Location", "/?provider="+e.Code)
		ec.Response().WriteHeader(http.StatusSeeOther)
		return
	}
	if werr := e.write(ec.Response(), ec.Request().ProtoMajor, c.Trace); werr != nil {
		pl.Logger.DebugContext(ctx, "problem not sent", slog.String("trace", c.Trace))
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

func (pl *Pipeline) logRequest(ctx context.Context, c *Call, method string, status int) {
	pl.Logger.LogAttrs(ctx, slog.LevelInfo, "request",
		slog.String("operation", c.operationID()), slog.String("method", sanitiseMethod(method)), slog.Int("status", status),
		slog.String("outcome", c.outcome), slog.Float64("ms", float64(time.Since(c.arrived).Microseconds())/1000),
		slog.String("principal", c.Caller.ID), slog.String("trace", c.Trace))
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

// The operations that a browser opens as pages, on its way to the identity provider and back.
const (
	opStartProvider  = "startProviderSession"
	opFinishProvider = "finishProviderSession"
)

// MaxProviderWords is the most characters of the provider's words that one line of the log takes.
const MaxProviderWords = 500

// keepKnownQuery drops from the provider's return what the operation does not know, as RFC 6749, section 4.1.2, demands,
// and what has no value (section 3.1). It shortens the description of an error, whose length has no limit.
func keepKnownQuery(r *http.Request, op *Operation) {
	kept := url.Values{}
	// A semicolon in a description is text, and Query would drop the whole parameter for it.
	query, _ := url.ParseQuery(strings.ReplaceAll(r.URL.RawQuery, ";", "%3B")) // What can't be read is unknown too.
	for name, values := range query {
		if slices.Contains(op.query, name) && values[0] != "" {
			kept[name] = values
		}
		if strings.HasPrefix(name, "error") && kept.Has(name) {
			kept.Set(name, NeutraliseText(values[0]))
		}
	}
	r.URL.RawQuery = kept.Encode()
}

// NeutraliseText makes an identity provider's words fit for the log: one line of bounded length, without control or invisible
// characters.
func NeutraliseText(words string) string {
	runes := []rune(words)
	if len(runes) > MaxProviderWords {
		runes = append(runes[:MaxProviderWords-1], '…')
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
func wantsConsole(r *http.Request, op *Operation) bool {
	return op != nil && (op.ID == opStartProvider || op.ID == opFinishProvider) && strings.Contains(r.Header.Get("Accept"), "text/html")
}

// auditAnswer is the innermost middleware. It runs the handler and appends the audit event before the answer is written.
func (pl *Pipeline) auditAnswer(next gen.StrictHandlerFunc, _ string) gen.StrictHandlerFunc {
	return func(ctx echo.Context, in any) (any, error) {
		c := CallOf(ctx.Request().Context())
		if err := checkRequestTexts(c.Operation.ID, in); err != nil {
			return nil, err
		}
		if err := pl.Audit.flushBacklog(ctx.Request().Context(), c.Operation); err != nil {
			return nil, err
		}
		c.handled = true
		response, err := next(ctx, in)
		if err != nil {
			return nil, err
		}
		if err := pl.Audit.recordSuccess(ctx.Request().Context(), c); err != nil {
			return nil, err
		}
		PadLatency(ctx.Request().Context(), c)
		for k, v := range c.Headers {
			ctx.Response().Header().Set(k, v)
		}
		for _, cookie := range c.Cookies {
			ctx.SetCookie(cookie)
		}
		return response, nil
	}
}

// LatencyStep is the multiple to which the time of an answer to the first line is rounded up. Finding a discreet alert costs a
// fraction of a millisecond, which would otherwise show.
const LatencyStep = 25 * time.Millisecond

// PadLatency delays an answer until its time is a multiple of LatencyStep, if the call asks for that. The time counts from the
// end of the wait for a seat. Otherwise a queue or a slow upload could move a search to the edge of a step, where its cost would show.
func PadLatency(ctx context.Context, c *Call) {
	if !c.PadLatency {
		return
	}
	took := time.Since(c.admitted)
	wait.Until(ctx, time.After(LatencyStep-took%LatencyStep))
}
