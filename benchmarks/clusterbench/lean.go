package clusterbench

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
)

// lean is a client that creates entries over a connection of its own, one after the
// other. Clients and nodes share the processors here, and Go's own client takes half as
// much of them as the node that it asks.
type lean struct {
	conn *tls.Conn
	r    *bufio.Reader
	head string
	buf  []byte
}

// newLean connects to a node with the administrator's key.
func newLean(ctx context.Context, c *clustertest.Cluster, node int) (*lean, error) {
	trusted, ok := c.Client().Transport.(*http.Transport)
	if !ok {
		return nil, errors.New("the cluster's client has another transport than Go's")
	}
	d := tls.Dialer{Config: trusted.TLSClientConfig.Clone()}
	conn, err := d.DialContext(ctx, "tcp", c.Addr(node))
	if err != nil {
		return nil, fmt.Errorf("connect to %s: %w", c.Name(node), err)
	}
	head := "POST /v1/entries HTTP/1.1\r\nHost: " + c.Addr(node) + "\r\nContent-Type: application/json\r\nAuthorization: Bearer " +
		c.Admin.Key + "\r\nContent-Length: "
	return &lean{conn: conn.(*tls.Conn), r: bufio.NewReader(conn), head: head}, nil
}

// create sends an entry and gives the answer's status.
func (l *lean) create(body []byte) (int, error) {
	if err := l.conn.SetDeadline(time.Now().Add(benchmarks.Timeout)); err != nil {
		return 0, fmt.Errorf("set a deadline: %w", err)
	}
	l.buf = append(l.buf[:0], l.head...)
	l.buf = strconv.AppendInt(l.buf, int64(len(body)), 10)
	l.buf = append(append(l.buf, "\r\n\r\n"...), body...)
	if _, err := l.conn.Write(l.buf); err != nil {
		return 0, fmt.Errorf("send an entry: %w", err)
	}
	res, err := http.ReadResponse(l.r, nil)
	if err != nil {
		return 0, fmt.Errorf("read an answer: %w", err)
	}
	return res.StatusCode, res.Body.Close() // Closing reads the rest of the body.
}
