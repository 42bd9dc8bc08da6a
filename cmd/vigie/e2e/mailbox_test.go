//go:build e2e

package e2e

import (
	"bytes"
	"io"
	"mime/quotedprintable"
	"net"
	"net/mail"
	"net/textproto"
	"strings"
	"sync"
	"testing"
)

// mailbox is the least of a mail server on loopback. It takes every mail.
type mailbox struct {
	t    *testing.T
	addr string

	mu   sync.Mutex
	text strings.Builder
}

func startMailbox(t *testing.T) *mailbox {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	m := &mailbox{t: t, addr: listener.Addr().String()}
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go m.serve(textproto.NewConn(conn))
		}
	}()
	return m
}

func (m *mailbox) serve(conn *textproto.Conn) {
	defer conn.Close()
	for reply := "220 ready"; conn.PrintfLine("%s", reply) == nil; {
		line, err := conn.ReadLine()
		switch reply = "250 ok"; {
		case err != nil:
			return
		case line == "QUIT":
			reply = "221 bye"
		case line == "DATA":
			_ = conn.PrintfLine("354 go on")
			letter, _ := conn.ReadDotBytes()
			m.mu.Lock()
			m.text.WriteString(decodeMail(letter))
			m.mu.Unlock()
		}
	}
}

// decodeMail returns the subject and the text of a mail, or "" if it has broken off.
func decodeMail(letter []byte) string {
	message, err := mail.ReadMessage(bytes.NewReader(letter))
	if err != nil {
		return ""
	}
	body, _ := io.ReadAll(quotedprintable.NewReader(message.Body))
	return "Subject: " + message.Header.Get("Subject") + "\n" + string(body)
}

// read returns all mails so far.
func (m *mailbox) read() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.text.String()
}

// countNews counts the messages in mails whose title begins with some words. The daily line's list of tasks does not count.
func countNews(mails, words string) int { return strings.Count(mails, " UTC  "+words) }

// await waits for a message whose title begins with some words.
func (m *mailbox) await(words string) {
	m.t.Helper()
	defer func() {
		if m.t.Failed() {
			m.t.Log(m.read())
		}
	}()
	until(m.t, patience, "no mail says "+words, func() bool { return countNews(m.read(), words) > 0 })
}
