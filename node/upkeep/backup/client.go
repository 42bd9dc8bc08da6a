package backup

import (
	"context"
	"encoding/gob"
	"fmt"
	"io"
	"net"

	"filippo.io/age"

	"vigie/internal/localsocket"
	"vigie/watchlist"
)

// Client takes one backup of a node that runs on this machine. It needs none of the node's keys.
type Client struct {
	conn net.Conn
	in   *gob.Decoder
	out  *gob.Encoder
	stop func() bool
}

// Dial connects to the node that runs on the data folder dir. The connection ends with ctx.
func Dial(ctx context.Context, dir string) (*Client, error) {
	conn, err := localsocket.Dial(ctx, endpointFile(dir))
	if err != nil {
		return nil, err
	}
	c := &Client{conn: conn, in: gob.NewDecoder(conn), out: gob.NewEncoder(conn)}
	c.stop = context.AfterFunc(ctx, func() { _ = conn.Close() })
	return c, nil
}

// Close ends the connection.
func (c *Client) Close() {
	c.stop()
	_ = c.conn.Close() // Everything that matters has been answered.
}

// Write is the function of that name for the running node. lacking is as Options.Lacking.
func (c *Client) Write(w io.Writer, lacking func(record string, id watchlist.BlobID), recipients ...age.Recipient) error {
	if err := c.out.Encode(request{Incomplete: lacking != nil}); err != nil {
		return fmt.Errorf("ask the node: %w", err)
	}
	return encrypt(w, recipients, func(plain io.Writer) error {
		for {
			r, err := c.receive()
			if err != nil || r.Done {
				return err
			}
			if r.Lacked != "" && lacking != nil {
				lacking(r.LackedBy, r.Lacked)
			}
			if _, err := plain.Write(r.Data); err != nil {
				return fmt.Errorf("write backup: %w", err)
			}
		}
	})
}

// Confirm tells the node that the backup has been verified.
func (c *Client) Confirm(proved Verified) error {
	if err := c.out.Encode(proved); err != nil {
		return fmt.Errorf("tell the node: %w", err)
	}
	_, err := c.receive()
	return err
}

func (c *Client) receive() (r reply, err error) {
	if err := c.in.Decode(&r); err != nil {
		return r, fmt.Errorf("the connection to the node has ended: %w", err)
	}
	if r.Failure != "" {
		return r, nodeError{r.Failure, r.Cause}
	}
	return r, nil
}
