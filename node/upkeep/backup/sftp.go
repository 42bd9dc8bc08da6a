package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"
)

// sftpStore is a folder on an SFTP server.
type sftpStore struct {
	client *sftp.Client
	dir    string
}

// connectSFTP signs in to a server that has proved its key. The connection ends with ctx.
func connectSFTP(ctx context.Context, d Destination) (store, error) {
	auth := ssh.Password(strings.TrimRight(d.Secret, "\r\n"))
	if strings.Contains(d.Secret, "PRIVATE KEY") {
		key, err := ssh.ParsePrivateKey([]byte(d.Secret))
		if err != nil {
			return nil, errors.New("the private key is damaged or has a passphrase: give one without")
		}
		auth = ssh.PublicKeys(key)
	}
	host := url.URL{Host: d.Host}
	address := net.JoinHostPort(host.Hostname(), cmp.Or(host.Port(), "22"))
	conn, err := (&net.Dialer{Timeout: 30 * time.Second}).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	session, channels, requests, err := ssh.NewClientConn(conn, address, &ssh.ClientConfig{
		User: d.User, Auth: []ssh.AuthMethod{auth},
		// The order is OpenSSH's, so that the server shows the key whose fingerprint ssh shows.
		HostKeyAlgorithms: []string{
			ssh.KeyAlgoED25519, ssh.KeyAlgoECDSA256, ssh.KeyAlgoECDSA384, ssh.KeyAlgoECDSA521, ssh.KeyAlgoRSASHA512, ssh.KeyAlgoRSASHA256,
		},
		HostKeyCallback: func(_ string, _ net.Addr, key ssh.PublicKey) error {
			if shown := ssh.FingerprintSHA256(key); shown != d.HostKey {
				return fmt.Errorf("the server shows the %s key %s, not that of the address: ask its operator which is right",
					key.Type(), shown)
			}
			return nil
		},
	})
	if err != nil {
		return nil, err
	}
	client, err := sftp.NewClient(ssh.NewClient(session, channels, requests))
	if err != nil {
		return nil, fmt.Errorf("start SFTP: %w", err)
	}
	return sftpStore{client, strings.TrimPrefix(d.Path, "/~/")}, nil
}

func (s sftpStore) list(ctx context.Context) (map[string]int64, error) {
	infos, err := s.client.ReadDirContext(ctx, s.dir)
	sizes := map[string]int64{}
	for _, info := range infos {
		sizes[info.Name()] = info.Size()
	}
	return sizes, err
}

func (s sftpStore) put(_ context.Context, name string, r io.Reader, _ int64) error {
	final := path.Join(s.dir, name)
	f, err := s.client.Create(final + partialSuffix)
	if err != nil {
		return fmt.Errorf("create a file in the folder %s, which must exist: %w", s.dir, err)
	}
	_, err = f.ReadFromWithConcurrency(r, 0)
	if _, canSync := s.client.HasExtension("fsync@openssh.com"); canSync && err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		_ = s.client.Remove(f.Name()) // A later run deletes what stays.
		return fmt.Errorf("write to the server, whose disk may be full: %w", err)
	}
	_ = s.client.Remove(final) // SFTP renames onto no file, and there seldom is one.
	return s.client.Rename(f.Name(), final)
}

func (s sftpStore) get(_ context.Context, name string, w io.Writer) error {
	f, err := s.client.Open(path.Join(s.dir, name))
	if err != nil {
		return err
	}
	_, err = f.WriteTo(w)
	return errors.Join(err, f.Close())
}

func (s sftpStore) remove(_ context.Context, name string) error {
	return s.client.Remove(path.Join(s.dir, name))
}
