package server

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"vigie/api"
	"vigie/cluster"
	"vigie/cluster/member/transport"
	"vigie/internal/hint"
	"vigie/node/account"
	"vigie/node/config"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
)

// openAPI creates the REST server and its listener. run serves on them once all else has started.
func (s *server) openAPI(ctx context.Context) error {
	hosts, err := apiHosts(s.conf.Advertise.API, s.conf.Advertise.Hosts)
	if err != nil {
		return err
	}
	signIn, err := signInOptions(s.conf)
	if err != nil {
		return err
	}
	certs := newCertSource(s.node, hosts)
	if _, err := certs.get(nil); err != nil {
		return fmt.Errorf("issue the API certificate: %w", err)
	}
	getCertificate := func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		return chooseCertificate(hello, s.ownCert.Current(), certs)
	}
	s.api, err = api.New(api.DepsOf(s.node), api.Options{
		TLS:           &tls.Config{MinVersion: tls.VersionTLS13, GetCertificate: getCertificate},
		Contract:      s.contract,
		SignIn:        signIn,
		LogoutsFile:   filepath.Join(cluster.PathsOf(s.conf.Node.DataDir).Identity, "logouts.json"),
		Passwords:     account.PasswordCost(),
		Post:          postName(s.conf.Node.Post, s.node.Cluster.Replica.FSM.Home()),
		Purpose:       watchlist.Purpose(s.conf.Node.Purpose),
		Reason:        s.conf.Node.Reason,
		TargetFPIR:    s.conf.Match.TargetFPIR,
		MaxPhotoBytes: s.conf.Faces.MaxBytes,
		PhotoWorkers:  s.conf.Faces.Workers,
		PhotoQueue:    s.conf.Faces.MaxQueue,
		StopGrace:     s.conf.Node.StopGrace.Std(),
		Now:           s.node.Cluster.Now,
		ReceiptKeys:   func() ([][]byte, error) { return s.node.Rotation.DeriveKeys("vigie/receipt/1") },
		Spent:         s.node.Detector.Spent,
		FacesSpent:    s.node.Detector.FacesSpent,
		Logger:        s.log,
		Registry:      s.node.Metrics,

		TrustedProxies: s.conf.API.ListProxyRanges(),
		ConnState:      feedserve.NoteIdle,
		MetricsNeedKey: s.conf.API.MetricsNeedKey,
		IsAccessInDoubt: func() bool {
			restoration, err := s.node.Cluster.Registry().Restoration()
			return err != nil || restoration.StopsBrowsing
		},
	})
	if err != nil {
		return err
	}
	if s.listener, err = transport.ListenOnAddress(ctx, s.conf.Listen.API); err != nil {
		return hint.Wrap(fmt.Errorf("listen for the API: %w", err), "Is another vigie running? 'vigie doctor' tells.")
	}
	if advice := s.node.DescribeMissingAddress(); advice.English != "" {
		s.log.Error(advice.English, "event", "address_missing")
	}
	return nil
}

// postName returns the post that is recorded for officers who have none of their own: the configured post, or else the
// name by which the home cluster knows this edge post. Whoever gets an alert must know where to go.
func postName(configured string, home *watchlist.Home) string {
	if configured != "" || home == nil {
		return configured
	}
	return home.Post
}

// openMetrics serves plain HTTP metrics when an address is configured.
func (s *server) openMetrics(ctx context.Context) error {
	if s.conf.Listen.Metrics == "" {
		return nil
	}
	l, err := transport.ListenOnAddress(ctx, s.conf.Listen.Metrics)
	if err != nil {
		return fmt.Errorf("listen for metrics: %w", err)
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(s.node.Metrics, promhttp.HandlerOpts{}))
	web := &http.Server{Handler: mux, ReadHeaderTimeout: 5 * time.Second}
	go func() {
		if err := web.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			s.log.Error("metrics are not served any more", "error", err)
		}
	}()
	s.metrics = web
	return nil
}

// signInOptions converts the sign_in section of the configuration for the API.
func signInOptions(c *config.Config) (account.SignIn, error) {
	in := account.SignIn{Domain: c.SignIn.Domain, Origins: c.SignIn.Origins, Name: "Vigie", Offline: c.SignIn.Offline.Std()}
	in.Idle, in.Trust = c.SignIn.Idle.Std(), c.SignIn.Provider.Trust.Std()
	for _, r := range c.SignIn.Both {
		in.Both = append(in.Both, watchlist.Role(r))
	}
	if c.SignIn.Provider.Issuer == "" {
		return in, nil
	}
	var err error
	in.ProviderName = c.SignIn.Provider.Name
	in.Provider, err = loadProvider(&c.SignIn.Provider)
	return in, err
}

// loadProvider converts an identity provider's configuration and reads the files that it names.
func loadProvider(p *config.Provider) (*account.ProviderConfig, error) {
	out := &account.ProviderConfig{
		Issuer: p.Issuer, ClientID: p.ClientID, Redirect: p.Console + "/v1/sessions/provider/return",
		Scopes: append([]string{"openid"}, p.Scopes...), TwoFactorACR: p.TwoFactorACR,
		Login: p.Login, Role: p.Role, Post: p.Post, Authority: p.Authority, Roles: map[string]watchlist.Role{}, Authorities: p.Authorities,
	}
	for value, role := range p.Roles {
		out.Roles[value] = watchlist.Role(role)
	}
	if p.SecretFile != "" {
		b, err := os.ReadFile(p.SecretFile)
		if err != nil {
			return nil, fmt.Errorf("the secret of the identity provider: %w", err)
		}
		out.ClientSecret = strings.TrimSpace(string(b))
	}
	if p.CAFile != "" {
		b, err := os.ReadFile(p.CAFile)
		if err != nil {
			return nil, fmt.Errorf("the authority of the identity provider: %w", err)
		}
		if out.CA = x509.NewCertPool(); !out.CA.AppendCertsFromPEM(b) {
			return nil, fmt.Errorf("%s holds no certificate", p.CAFile)
		}
	}
	return out, nil
}
