package cli

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/cenkalti/backoff/v5"

	"vigie/api/client"
	"vigie/internal/hint"
	"vigie/internal/wait"
)

// linkFlags holds the flags that say how to reach a node.
type linkFlags struct {
	server, ca, key, token string
	timeout                time.Duration
}

// Link is the content of a context file: a node's address and the caller's credential. The file is secret.
type Link struct {
	Server string `json:"server"`
	// CA is the cluster's certificate authority in PEM form.
	CA string `json:"ca"`
	// Key is an API key and Token a session token. Token takes precedence.
	Key       string `json:"key,omitempty"`
	Token     string `json:"token,omitempty"`
	ClusterID string `json:"cluster_id,omitempty"`
	// Others are the addresses of the cluster's other members, between spaces. A command turns to them if Server does not answer.
	Others string `json:"others,omitempty"`

	// isOfFile tells that Server is the context file's. Whoever names a server means that one alone.
	isOfFile bool
}

// WithLinkFlags adds the flags that say how to reach a node to a command and its subcommands, and returns the command.
func (env *Env) WithLinkFlags(c *cobra.Command) *cobra.Command {
	f := c.PersistentFlags()
	f.StringVar(&env.link.server, "server", "", "a node's address, https://HOST:PORT ($VIGIE_SERVER)")
	f.StringVar(&env.link.ca, "ca", "", "file with the cluster's CA certificate ($VIGIE_CA)")
	f.StringVar(&env.link.key, "key", "", "API key; better given as $VIGIE_KEY, which other users can't see")
	f.StringVar(&env.link.token, "token", "", "session token ($VIGIE_TOKEN)")
	f.StringVar(&env.ContextFile, "context", "", "file written by init, demo or login ($VIGIE_CONTEXT, else ~/.config/vigie/context.json)")
	f.DurationVar(&env.link.timeout, "timeout", 60*time.Second, "how long to wait for an answer")
	_ = c.MarkPersistentFlagFilename("ca")
	_ = c.MarkPersistentFlagFilename("context", "json")
	return c
}

// NodeGroup is Group for commands that all talk to a node.
func (env *Env) NodeGroup(use, short, long string, subs ...*cobra.Command) *cobra.Command {
	return env.WithLinkFlags(Group(use, short, long, subs...))
}

// NewContextPath returns where a new context file goes.
func (env *Env) NewContextPath() string {
	return cmp.Or(env.ContextFile, env.Getenv("VIGIE_CONTEXT"), env.DefaultContextPath())
}

// DefaultContextPath returns the context file that commands use if neither a flag nor the environment names one.
func (env *Env) DefaultContextPath() string {
	dir := cmp.Or(env.Getenv("XDG_CONFIG_HOME"), filepath.Join(env.Getenv("HOME"), ".config"))
	return filepath.Join(dir, "vigie", "context.json")
}

// ReadContext reads a context file. It returns the zero Link if the file does not exist.
func ReadContext(path string) (Link, error) {
	var f Link
	st, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return f, nil
	} else if err != nil {
		return f, err
	}
	if st.Mode().Perm()&0o077 != 0 {
		return f, hint.Wrap(fmt.Errorf("%s can be read by other users", path), "It holds a credential. Close it: chmod 600 %s", path)
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return f, err
	}
	if err := json.Unmarshal(b, &f); err != nil {
		return f, fmt.Errorf("%s is damaged: %w", path, err)
	}
	return f, nil
}

// WriteContext atomically writes a context file with mode 0600. The file keeps its owner, so that the node's user can
// still read it after root has signed in.
func WriteContext(path string, f Link) error {
	b, err := json.MarshalIndent(f, "", "  ")
	if err != nil {
		return err
	}
	before, missing := os.Lstat(path)
	if err := WriteSecret(path, append(b, '\n')); err != nil || missing != nil {
		return err
	}
	return restoreOwner(path, before)
}

// UpdateCA stores the cluster's current CA certificates in the context file, so that commands keep working when the
// certificate authority is rotated. UpdateCA does nothing if the CA comes from a flag or the environment.
func (env *Env) UpdateCA(certificates string) error {
	path := env.ContextPath()
	f, err := ReadContext(path)
	if err != nil || f.CA == "" || env.link.ca != "" || env.Getenv("VIGIE_CA") != "" || strings.TrimSpace(f.CA) == certificates {
		return err
	}
	f.CA = certificates + "\n"
	if err := WriteContext(path, f); err != nil {
		return fmt.Errorf("write the CA certificates into %s: %w", path, err)
	}
	env.Note("%s has the certificates of the cluster's authority as they are now", path)
	return nil
}

// ResolveLink merges the flags, the environment and the context file, in that order of precedence.
func (env *Env) ResolveLink() (Link, error) {
	f, err := ReadContext(env.ContextPath())
	if err != nil {
		return f, err
	}
	// A variable that was read from a file may bring the end of its line along.
	variables := map[string]string{}
	for _, name := range []string{"VIGIE_SERVER", "VIGIE_KEY", "VIGIE_TOKEN", "VIGIE_CA"} {
		variables[name] = strings.TrimSpace(env.Getenv(name))
		if strings.ContainsFunc(variables[name], unicode.IsControl) {
			return f, Usagef("$%s holds a line end or another control character: set it to one value on one line", name)
		}
	}
	if f.isOfFile = env.link.server+variables["VIGIE_SERVER"] == ""; !f.isOfFile {
		f.Others = ""
	}
	f.Server = cmp.Or(env.link.server, variables["VIGIE_SERVER"], env.followLocalNode(env.ContextPath(), f))
	if key := cmp.Or(strings.TrimSpace(env.link.key), variables["VIGIE_KEY"], f.Key); key != f.Key {
		f.Key, f.Token = key, "" // A key given now replaces the stored session.
	}
	f.Token = cmp.Or(strings.TrimSpace(env.link.token), variables["VIGIE_TOKEN"], f.Token)
	if file := cmp.Or(env.link.ca, variables["VIGIE_CA"]); file != "" {
		pem, err := os.ReadFile(file)
		if err != nil {
			return f, fmt.Errorf("read the CA certificate: %w", err)
		}
		f.CA = string(pem)
	}
	if f.Server == "" {
		return f, env.explainNoNode()
	}
	if !strings.Contains(f.Server, "://") {
		f.Server = "https://" + f.Server
	}
	if u, err := url.Parse(f.Server); err != nil || u.Scheme != "https" || u.Host == "" {
		return f, Usagef("--server: use https://HOST:PORT; Vigie does not speak plain HTTP")
	}
	return f, nil
}

// Dial returns an API client for the resolved link. The client connects with its first request.
func (env *Env) Dial() (*client.Client, error) {
	f, err := env.ResolveLink()
	if err != nil {
		return nil, err
	}
	return env.DialWith(f)
}

// NewClient returns an API client for a link. retries has the meaning that it has in client.Config.
func NewClient(f Link, timeout time.Duration, retries int) (*client.Client, error) {
	secret := cmp.Or(f.Token, f.Key)
	return client.New(client.Config{Server: f.Server, CA: []byte(f.CA), Credential: secret, Timeout: timeout, Retries: retries})
}

// ProblemError is a node's refusal (RFC 9457).
type ProblemError struct{ client.Problem }

// Error returns the title and the detail, followed by one line for each invalid field.
func (e *ProblemError) Error() string {
	text, _ := e.describe(English)
	return text
}

// describe words the refusal, and reports whether the language has all that the reader needs. The node gives its advice in
// all languages, and that stands in for sentences without a translation.
func (e *ProblemError) describe(l Language) (text string, whole bool) {
	whole = true
	translate := func(english string, advised bool) string {
		text, ok := l.Sentence(english)
		if whole = whole && (ok || advised); !ok {
			return ""
		}
		return text
	}
	advice := l.Advice(e.Advice)
	text = strings.TrimSpace(l.Text("the node says %d %s", e.Status, translate(e.Title, advice != "")))
	if detail := translate(e.Detail, advice != ""); detail != "" {
		text = l.Text("%s: %s", text, detail)
	}
	if e.TraceId != "" {
		text += l.Text(" (%s, trace %s)", e.Code, e.TraceId)
	}
	lines := []string{text}
	for _, f := range e.Errors {
		remedy := l.Advice(f.Advice)
		what := translate(f.Detail, remedy != "" || advice != "")
		lines = append(lines, l.Text("  %s: %s", cmp.Or(f.Pointer, f.Parameter), cmp.Or(what, l.Word(f.Code))))
		if remedy != "" {
			lines = append(lines, "    "+remedy)
		}
	}
	if advice != "" {
		lines = append(lines, "  "+advice)
	}
	for _, x := range e.Boxes {
		lines = append(lines, l.Text("  a face at left %d, top %d, right %d, bottom %d", x.Left, x.Top, x.Right, x.Bottom))
	}
	for i := range lines {
		lines[i] = Printable(lines[i])
	}
	return strings.Join(lines, "\n"), whole
}

// Answer decodes the response to a request into a new T. A refusal becomes a ProblemError, and both refusals and
// connection failures get a hint where one is known.
func Answer[T any](res *http.Response, err error) (*T, error) {
	out, err := client.Answer[T](res, err)
	var refused *client.Error
	switch {
	case err == nil:
		return out, nil
	case errors.As(err, &refused):
		return nil, withProblemHint(&ProblemError{refused.Problem})
	case res != nil:
		return nil, err
	}
	return nil, connectError(err)
}

// withProblemHint adds the hint that fits the problem's code, if there is one.
func withProblemHint(pe *ProblemError) error {
	switch pe.Code {
	case "unauthenticated":
		return hint.Wrap(pe, "Sign in with 'vigie login', or give an API key as $VIGIE_KEY.")
	case "may_have_expired":
		return hint.Wrap(pe, "Once the owner has confirmed that the entry holds, add --validity-checked.")
	case "forbidden":
		return hint.Wrap(pe, "This account's role may not do that; 'vigie status' shows who you are.")
	case "no_leader":
		return hint.Wrap(pe, "Matching goes on. Writes wait for a majority of nodes: 'vigie status' shows who is missing. "+
			"To look out for somebody here until then: 'vigie provisional --help'.")
	case "member_away", "leader_stays":
		return hint.Wrap(pe, "'vigie cluster members' shows which nodes do not answer: start them or mend their links first. "+
			"If one is gone for good, take that one out first.")
	case "revision_conflict":
		return hint.Wrap(pe, "Somebody changed the entry meanwhile: read it again, then repeat your change.")
	case "mrz_check_digit":
		return hint.Wrap(pe, "'vigie mrz read' with the same lines shows other readings; --accept-errors searches with the lines as they are.")
	case "history_gone":
		return hint.Wrap(pe,
			"A node remembers match.history indexes back. Another node may have kept more: 'vigie status --server …' shows from which index on.")
	case "overloaded":
		return hint.Wrap(pe, "Nothing is lost and nothing was found: ask again.")
	case "face_engine_absent":
		return hint.Wrap(pe, "This node runs without the face engine: ask another node, or see 'vigie doctor' on that machine.")
	}
	return pe
}

func connectError(err error) error {
	switch invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err); {
	case isInvalid && invalid.Reason == x509.Expired:
		return hint.Wrap(err, "The clocks of this machine and of the node disagree, or the node's authority has ended. "+
			"Compare 'date -u' on both, and set the wrong one. If both are right, run 'vigie doctor' on the node.")
	case errors.Is(err, context.Canceled):
		return errors.New("interrupted")
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return hint.Wrap(err, "The node's certificate is not signed by the CA that was given: check --ca, or that this is the right node. "+
			"If the cluster's authority was replaced, an administrator has its certificate: vigie cluster keys --out ca.pem")
	case errors.Is(err, context.DeadlineExceeded) || os.IsTimeout(err):
		return hint.Wrap(err, "No answer in time. Is the address right? 'vigie doctor' on that machine says what is wrong.")
	case errors.As(err, new(*net.OpError)):
		return hint.Wrap(err, "Is the node running? On its machine: systemctl status vigie, or 'vigie doctor'.")
	}
	return err
}

// ProblemCode returns the code of the ProblemError in err's chain, or "" if there is none.
func ProblemCode(err error) string {
	if pe, ok := errors.AsType[*ProblemError](err); ok {
		return pe.Code
	}
	return ""
}

// Retry is Answer for a request that is sent again, for up to 30 s, while the node has no leader, is overloaded or does not know
// the outcome. The request must carry an idempotency key or fixed ids, so that it can't take effect twice.
func Retry[T any](ctx context.Context, send func() (*http.Response, error)) (*T, error) {
	out, err := backoff.Retry(ctx, func() (*T, error) {
		out, err := Answer[T](send())
		pe, refused := errors.AsType[*ProblemError](err)
		if refused && (pe.Status == 503 || pe.Status == 429) && pe.Code != "face_engine_absent" {
			return out, err
		}
		return out, backoff.Permanent(err)
	}, backoff.WithBackOff(wait.Doubling(100*time.Millisecond, 2*time.Second)), backoff.WithMaxElapsedTime(30*time.Second))
	if err != nil && err == context.Cause(ctx) {
		return nil, errors.New("interrupted")
	}
	return out, err
}

// DialWith returns a client for the node and credential in f, with the timeout of --timeout.
func (env *Env) DialWith(f Link) (*client.Client, error) { return env.DialWithin(f, env.link.timeout) }

// DialWithin is DialWith for a command that needs another timeout.
func (env *Env) DialWithin(f Link, timeout time.Duration) (*client.Client, error) {
	c, err := NewClient(f, timeout, 0)
	if err == nil && f.isOfFile {
		env.voters = cmp.Or(env.voters, new(voters))
		c.Client = &failover{next: c.Client, env: env, link: f}
	}
	if err == nil {
		c.Client = &prover{next: &keyWatcher{next: c.Client, env: env}, node: c, env: env}
		env.clients = append(env.clients, c)
	}
	return c, err
}

// CloseConnections closes the connections that the command has left open.
func (env *Env) CloseConnections() {
	for _, c := range env.clients {
		c.CloseIdleConnections()
	}
}

// Client is Dial for a command whose next step is a request. If the link can't be resolved, every request of the
// returned client fails with that error and sends nothing.
func (env *Env) Client() *client.Client {
	c, err := env.Dial()
	if err == nil {
		return c
	}
	fail := func(context.Context, *http.Request) error { return err }
	return &client.Client{Raw: &client.Raw{RequestEditors: []client.RequestEditorFn{fail}}}
}

// Check is Answer for a request whose response has no body.
func Check(res *http.Response, err error) error {
	_, err = Answer[struct{}](res, err)
	return err
}

// Download is Answer for a request whose response is a file. The caller closes the returned body.
func Download(res *http.Response, err error) (io.ReadCloser, error) {
	if err != nil || res.StatusCode != http.StatusOK {
		return nil, cmp.Or(Check(res, err), errors.New("the node sent no file"))
	}
	return res.Body, nil
}

// ImportChunkLines is how many lines of an import go into one request.
const ImportChunkLines = 50
