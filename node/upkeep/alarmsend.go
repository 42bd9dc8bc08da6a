package upkeep

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/wneessen/go-mail"

	"vigie/cluster/registry"
	"vigie/internal/texts"
	"vigie/node/config"
	"vigie/node/stop/webhook"
	"vigie/watchlist"
)

const (
	// sendTimeout is how long the mail server may take over each step.
	sendTimeout = 20 * time.Second
	// implicitTLSPort is where a mail server speaks TLS from the first byte (RFC 8314).
	implicitTLSPort = 465
	// webhookPrefix marks the receivers that are webhooks. The others are mail addresses.
	webhookPrefix = "webhook "
)

// listReceivers names everybody whom the alarm tells.
func listReceivers(s *config.Alarm) []string {
	receivers := slices.Clone(s.To)
	for _, name := range s.Webhooks {
		receivers = append(receivers, webhookPrefix+name)
	}
	return receivers
}

// send returns the messages that the receiver has taken. The error holds no secret.
func (a *Alarm) send(ctx context.Context, s *config.Alarm, receiver string, messages []message) (taken []message, _ error) {
	if name, isWebhook := strings.CutPrefix(receiver, webhookPrefix); isWebhook {
		return a.post(ctx, name, messages)
	}
	letter, err := writeMail(s, receiver, messages, a.Cluster.Origin().Country, a.Cluster.Config.Name)
	if err == nil {
		err = sendMail(ctx, s, letter)
	}
	if err != nil {
		return nil, err
	}
	return messages, nil
}

// taskData is what a webhook is told of a task.
type taskData struct {
	ID      string `json:"id"`
	Code    string `json:"code"`
	Subject string `json:"subject,omitempty"`
	Level   string `json:"level"`
	Title   string `json:"title"`
	Remedy  string `json:"remedy,omitempty"`
}

func (a *Alarm) post(ctx context.Context, name string, messages []message) (taken []message, _ error) {
	hook, err := registry.Webhooks.Get(a.Cluster.Registry(), name)
	if errors.Is(err, watchlist.ErrNotFound) || hook.Disabled() {
		return nil, errors.New("no such webhook is in service: run 'vigie hit webhook set', or take it out of alarm.webhooks")
	} else if err != nil {
		return nil, err
	}
	receiver := webhook.NewReceiver(&hook)
	defer receiver.Close()
	for i, m := range messages {
		kind := "task.begun"
		if m.isEnd {
			kind = "task.ended"
		} else if m.Code == codeAlive || m.Code == codeTest {
			kind = m.Code
		}
		body := map[string]any{"type": kind, "timestamp": m.time(), "data": taskData{m.ID, m.Code, m.Subject, m.Level, m.Title, m.Remedy}}
		if err := receiver.PostJSON(ctx, m.id(), body); err != nil {
			return messages[:i], err
		}
	}
	return messages, nil
}

// writeMail puts messages into one mail. Its subject is the first that is not the daily line.
func writeMail(s *config.Alarm, to string, messages []message, country watchlist.Country, node string) (*mail.Msg, error) {
	entitle := func(m message) string {
		if m.isEnd {
			return texts.Get("alarm.ended", m.Title).In(s.Language)
		}
		return m.Title
	}
	var body strings.Builder
	for _, m := range messages {
		fmt.Fprintf(&body, "%s  %s\n", m.time().Format("2006-01-02 15:04 UTC"), entitle(m))
		if m.Remedy != "" && !m.isEnd {
			fmt.Fprintln(&body, m.Remedy)
		}
		fmt.Fprintln(&body)
	}
	fmt.Fprintln(&body, texts.Get("alarm.sent_by", node).In(s.Language))
	first := messages[max(0, slices.IndexFunc(messages, func(m message) bool { return m.Code != codeAlive }))]
	subject := fmt.Sprintf("[Vigie %s] %s", country, entitle(first))
	if len(messages) > 1 {
		subject += fmt.Sprintf(" (+%d)", len(messages)-1)
	}

	letter := mail.NewMsg(mail.WithNoDefaultUserAgent())
	letter.Subject(subject)
	letter.SetBodyString(mail.TypeTextPlain, body.String())
	letter.SetGenHeader("Auto-Submitted", "auto-generated") // RFC 3834: no absence notice answers it.
	return letter, errors.Join(letter.FromFormat("Vigie", s.ChooseSender(to)), letter.To(to))
}

func sendMail(ctx context.Context, s *config.Alarm, letter *mail.Msg) error {
	host, port := s.SplitServer()
	trust := &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12}
	if s.Certificates != "" {
		trust.RootCAs = x509.NewCertPool()
		trust.RootCAs.AppendCertsFromPEM([]byte(s.Certificates))
	}
	options := []mail.Option{mail.WithPort(port), mail.WithTimeout(sendTimeout), mail.WithTLSConfig(trust)}
	if port == implicitTLSPort {
		options = append(options, mail.WithSSL())
	} else if !s.NeedsTLS() {
		options = append(options, mail.WithTLSPolicy(mail.NoTLS))
	}
	if s.User != "" {
		options = append(options, mail.WithSMTPAuth(mail.SMTPAuthAutoDiscover),
			mail.WithUsername(s.User), mail.WithPassword(string(s.Password)))
	}
	server, err := mail.NewClient(host, options...)
	if err != nil {
		return err
	}
	// Once it is connected, the client heeds only its timeout. A node that stops must not wait for that.
	done := make(chan error, 1)
	go func() { done <- server.DialAndSendWithContext(ctx, letter) }()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case err = <-done:
	}
	if letter.IsDelivered() { // A server that fails to say goodbye has the mail all the same.
		return nil
	}
	return err
}
