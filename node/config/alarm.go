package config

import (
	"cmp"
	"crypto/x509"
	"net"
	"net/mail"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// maxRecipients bounds the connections to the mail server, since each address gets a mail of its own.
const maxRecipients = 10

// Alarm says who is told of the country's tasks, and through which mail server.
type Alarm struct {
	To           []string `yaml:"to"`
	Server       string   `yaml:"server"`
	User         string   `yaml:"user"`
	Password     Secret   `yaml:"password"`
	From         string   `yaml:"from"`
	Certificates string   `yaml:"certificates"`
	Plain        bool     `yaml:"plain"`
	Language     string   `yaml:"language"`
	Webhooks     []string `yaml:"webhooks"`
}

// Setup names the steps of a new country that this one does without.
type Setup struct {
	Skip []string `yaml:"skip"`
}

// SplitServer returns the mail server's host and port, or "" for an address that is malformed.
func (a *Alarm) SplitServer() (host string, port int) {
	u, err := url.Parse("//" + a.Server)
	if err != nil || u.Host != a.Server {
		return "", 0
	}
	number, err := strconv.ParseUint(cmp.Or(u.Port(), "587"), 10, 16)
	if err != nil || number == 0 {
		return "", 0
	}
	return u.Hostname(), int(number)
}

// NeedsTLS reports whether the mail server must prove who it is. A password is never sent otherwise.
func (a *Alarm) NeedsTLS() bool {
	host, _ := a.SplitServer()
	isOnMachine := host == "localhost" || net.ParseIP(host).IsLoopback()
	return a.User != "" || a.Certificates != "" || !(a.Plain || isOnMachine)
}

// ChooseSender returns the address from which a recipient gets mail.
func (a *Alarm) ChooseSender(to string) string {
	if isMailAddress(a.User) {
		return cmp.Or(a.From, a.User)
	}
	return cmp.Or(a.From, to)
}

func isMailAddress(text string) bool {
	address, err := mail.ParseAddress(text)
	return err == nil && address.Address == text
}

func checkRecipients(s *Settings) string {
	isMalformed := slices.ContainsFunc(s.Alarm.To, func(to string) bool { return !isMailAddress(to) })
	return adviseIf(isMalformed || len(s.Alarm.To) > maxRecipients, "give at most 10 mail addresses, with commas between")
}

func checkMailServer(s *Settings) string {
	host, _ := s.Alarm.SplitServer()
	isWanted := s.Alarm.Server != "" || len(s.Alarm.To) > 0
	return adviseIf(isWanted && host == "", "give the mail server as HOST or HOST:PORT, such as smtp.police.example")
}

func checkMailUser(s *Settings) string {
	return adviseIf((s.Alarm.User == "") != (s.Alarm.Password == ""), "give alarm.user and alarm.password together, or empty both")
}

func checkSender(s *Settings) string {
	return adviseIf(s.Alarm.From != "" && !isMailAddress(s.Alarm.From), "give one address such as vigie@police.example")
}

func checkMailCertificates(s *Settings) string {
	text := s.Alarm.Certificates
	return adviseIf(text != "" && !x509.NewCertPool().AppendCertsFromPEM([]byte(text)), "give certificates in PEM")
}

func checkPlainMail(s *Settings) string {
	return adviseIf(s.Alarm.Plain && s.Alarm.NeedsTLS(), "empty alarm.user and alarm.certificates first: those need encryption")
}

func checkAlarmLanguage(s *Settings) string {
	return adviseIf(!slices.Contains([]string{"fr", "en", "pt"}, s.Alarm.Language), "use fr, en or pt")
}

func checkSkippedSteps(s *Settings) string {
	steps := []string{"voters", "post", "staff", "partner", "list", "backup", "alarm"}
	isUnknown := slices.ContainsFunc(s.Setup.Skip, func(step string) bool { return !slices.Contains(steps, step) })
	return adviseIf(isUnknown, "choose among "+strings.Join(steps, ", "))
}
