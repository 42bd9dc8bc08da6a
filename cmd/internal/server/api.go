package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"vigie/api"
	"vigie/cluster/member/transport"
	"vigie/internal/hint"
	"vigie/watchlist"
)

// openAPI creates the REST server and its listener. run serves on them once all else has started.
func (s *server) openAPI(ctx context.Context) error {
	hosts, err := apiHosts(s.conf.Advertise.API, s.conf.Advertise.Hosts)
	if err != nil {
		return err
	}
	certs := &certChooser{node: s.node, plain: newCertSource(s.node, hosts, nil), hosts: watchlist.NormaliseHosts(hosts)}
	if _, err := certs.plain.get(nil); err != nil {
		return fmt.Errorf("issue the API certificate: %w", err)
	}
	getCertificate := func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		return chooseCertificate(hello, s.ownCert.Current(), certs.choose(hello))
	}
	s.api, err = api.New(s.node, api.Options{
		TLS: &tls.Config{MinVersion: tls.VersionTLS13, GetCertificate: getCertificate}, Contract: s.contract,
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
