package localsocket

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"time"

	"vigie/internal/durable"
)

// greetingTimeout bounds the wait for a client's secret.
const greetingTimeout = 5 * time.Second

// endpoint is the content of the file that leads to a socket. It is drawn anew at each start.
type endpoint struct {
	Socket string `json:"socket"`
	Secret string `json:"secret"`
}

// Listen writes file, and calls serve in a goroutine for each client that knows the secret in it. stop closes all
// connections and waits for those calls.
func Listen(ctx context.Context, file string, serve func(context.Context, net.Conn)) (stop func(), err error) {
	at := endpoint{Socket: "@vigie-" + rand.Text(), Secret: rand.Text()}
	l, err := (&net.ListenConfig{}).Listen(ctx, "unix", at.Socket)
	if err != nil {
		return nil, fmt.Errorf("listen on a local socket: %w", err)
	}
	b, err := json.Marshal(at)
	if err == nil {
		err = durable.WriteFile(file, b, 0o600)
	}
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var running sync.WaitGroup
	running.Go(func() {
		for ctx.Err() == nil {
			conn, err := l.Accept()
			if err == nil {
				running.Go(func() { at.admit(ctx, conn, serve) })
			} else if ctx.Err() == nil {
				time.Sleep(100 * time.Millisecond) // Accept fails while the process has no free file descriptor.
			}
		}
	})
	return func() {
		cancel()
		_ = l.Close()
		running.Wait()
		_ = os.Remove(file) // A file that stays names a socket that is gone.
	}, nil
}

// admit serves a client if it begins with the secret.
func (at endpoint) admit(ctx context.Context, conn net.Conn, serve func(context.Context, net.Conn)) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if conn.SetReadDeadline(time.Now().Add(greetingTimeout)) != nil {
		return
	}
	got := make([]byte, len(at.Secret))
	_, err := io.ReadFull(conn, got)
	if err == nil && subtle.ConstantTimeCompare(got, []byte(at.Secret)) == 1 && conn.SetReadDeadline(time.Time{}) == nil {
		serve(ctx, conn)
	}
}

// Dial connects to the socket that file names, and sends its secret.
func Dial(ctx context.Context, file string) (net.Conn, error) {
	var at endpoint
	b, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(b, &at)
	}
	if err != nil {
		return nil, fmt.Errorf("find the node's socket: %w", err)
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, "unix", at.Socket)
	if err != nil {
		return nil, fmt.Errorf("reach the node: %w", err)
	}
	if _, err := io.WriteString(conn, at.Secret); err != nil {
		return nil, errors.Join(fmt.Errorf("reach the node: %w", err), conn.Close())
	}
	return conn, nil
}
