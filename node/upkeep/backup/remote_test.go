package backup

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"

	"vigie/internal/testkit"
)

// serveSFTP serves this machine's files on loopback to whoever has the password. The end-to-end tests have OpenSSH, whose passwords
// would need an account on the machine.
func serveSFTP(t *testing.T, password string) (addr, fingerprint string) {
	hostKey, err := ssh.NewSignerFromKey(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
	testkit.Must(t, err)
	config := &ssh.ServerConfig{PasswordCallback: func(_ ssh.ConnMetadata, given []byte) (*ssh.Permissions, error) {
		if string(given) != password {
			return nil, errors.New("wrong password")
		}
		return nil, nil
	}}
	config.AddHostKey(hostKey)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	testkit.Must(t, err)
	t.Cleanup(func() { l.Close() })
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			if _, channels, _, err := ssh.NewServerConn(conn, config); err == nil {
				channel, requests, _ := (<-channels).Accept()
				_ = (<-requests).Reply(true, nil)
				server, _ := sftp.NewServer(channel)
				_ = server.Serve()
			}
		}
	}()
	return l.Addr().String(), ssh.FingerprintSHA256(hostKey.PublicKey())
}

func TestSFTPByPassword(t *testing.T) {
	password := rand.Text()
	addr, fingerprint := serveSFTP(t, password)
	from, to, name := t.TempDir(), t.TempDir(), nameAt("SEN-0123abcd-", 0)
	content := bytes.Repeat([]byte("0123456789"), 300_000)
	testkit.WriteFile(t, filepath.Join(from, name), content)
	testkit.WriteFile(t, filepath.Join(from, name+gapsSuffix), []byte("a traveller\n"))
	d, err := ParseDestination("sftp://vigie@"+addr+to+"#"+fingerprint, password+"\n")
	testkit.Must(t, err)
	p := new(progress)
	_, err = visit(t.Context(), d, p, func(ctx context.Context, s store) (any, error) {
		return nil, copyFile(ctx, folderStore(from), s, name, p)
	})
	testkit.Must(t, err)
	if files, err := d.List(t.Context()); err != nil || len(files) != 1 || !files[0].HasGaps {
		t.Errorf("%+v, %v", files, err)
	}
	if got, err := io.ReadAll(d.Open(t.Context(), name)); err != nil || !bytes.Equal(got, content) {
		t.Errorf("%d bytes came back, %v", len(got), err)
	}
	if left, _ := os.ReadDir(to); len(left) != 2 {
		t.Errorf("%v", left)
	}
	d.Secret = "another"
	if _, err := d.List(t.Context()); err == nil {
		t.Error("another password is accepted")
	}
}
