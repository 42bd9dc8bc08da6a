//go:build e2e

package e2e

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// backupServer is a real server on loopback, which keeps its files on a small disk of its own.
type backupServer struct {
	to, secret string
	disk       string
	process    *os.Process
	// refusals are destinations that must fail, with the words of the cause.
	refusals []struct{ to, secret, cause string }
}

func (s *backupServer) addRefusal(to, secret, cause string) {
	s.refusals = append(s.refusals, struct{ to, secret, cause string }{to, secret, cause})
}

// startServer runs a program until the test ends, and waits until it listens at addr.
func startServer(t *testing.T, addr, program string, args ...string) *os.Process {
	var said bytes.Buffer
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = t.TempDir(), &said, &said, time.Second
	must(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait() // It was killed.
		if t.Failed() {
			t.Logf("%s ends:\n%s", program, said.Bytes()[max(0, said.Len()-3000):])
		}
	})
	until(t, patience, program+" listens", func() bool {
		conn, err := net.Dial("tcp", addr)
		return err == nil && conn.Close() == nil
	})
	return cmd.Process
}

func startOpenSSH(t *testing.T) *backupServer {
	const sshd = "/usr/sbin/sshd"
	if _, err := os.Stat(sshd); err != nil {
		loudSkip(t, "needs openssh-server: make test-long runs it")
	}
	dir, addr, s := t.TempDir(), freeAddr(t), &backupServer{disk: testkit.NewDisk(t, "64m", 0)}
	makeKey := func(name, kind string) (private, fingerprint string) {
		file := filepath.Join(dir, name)
		must(t, exec.Command("ssh-keygen", "-q", "-t", kind, "-N", "", "-f", file).Run())
		line, err := exec.Command("ssh-keygen", "-lf", file+".pub").Output()
		must(t, err)
		return string(readFile(t, file)), strings.Fields(string(line))[1]
	}
	_, hostKey := makeKey("host", "ed25519")
	makeKey("host2", "ecdsa")
	otherKey, otherHostKey := makeKey("other", "ed25519")
	s.secret, _ = makeKey("vigie", "ed25519")
	must(t, os.MkdirAll("/run/sshd", 0o755))
	config := writeFile(t, filepath.Join(dir, "sshd_config"), fmt.Appendf(nil, `ListenAddress %s
HostKey %[2]s/host2
HostKey %[2]s/host
AuthorizedKeysFile %[2]s/vigie.pub
PasswordAuthentication no
KbdInteractiveAuthentication no
StrictModes no
PidFile none
DisableForwarding yes
Subsystem sftp internal-sftp
ForceCommand internal-sftp
`, addr, dir))
	s.process = startServer(t, addr, sshd, "-D", "-e", "-f", config)
	me, err := user.Current()
	must(t, err)
	address := func(addr, folder, hostKey string) string {
		return fmt.Sprintf("sftp://%s@%s%s?timeout=10s#%s", me.Username, addr, folder, hostKey)
	}
	s.to = address(addr, s.disk, hostKey)
	s.addRefusal(s.to, otherKey, "unable to authenticate")
	s.addRefusal(s.to, "not the password", "unable to authenticate")
	s.addRefusal(address(addr, s.disk, otherHostKey), s.secret, "the server shows the ssh-ed25519 key "+hostKey)
	s.addRefusal(address(addr, s.disk+"/absent", hostKey), s.secret, "does not exist")
	s.addRefusal(address(freeAddr(t), s.disk, hostKey), s.secret, "connection refused")
	return s
}

func startSeaweedFS(t *testing.T) *backupServer {
	weed, err := filepath.Abs(repoRoot + "/var/seaweedfs/bin/weed")
	must(t, err)
	if _, err := os.Stat(weed); err != nil {
		loudSkip(t, "needs var/seaweedfs: make test-long runs it")
	}
	dir, s := t.TempDir(), &backupServer{disk: testkit.NewDisk(t, "256m", 0), secret: rand.Text()}
	config := writeFile(t, filepath.Join(dir, "s3.json"), fmt.Appendf(nil,
		`{"identities": [{"name": "vigie", "credentials": [{"accessKey": "VIGIE", "secretKey": %q}], "actions": ["Admin"]}]}`, s.secret))
	args := []string{
		"server", "-s3", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-s3.port.iceberg=0", "-s3.config=" + config,
		"-dir=" + s.disk, "-master.dir=" + dir, "-master.volumeSizeLimitMB=100", "-volume.max=30",
		"-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock",
	}
	var addr string
	for _, flag := range []string{"master.port", "volume.port", "filer.port", "s3.port"} {
		addr = freeAddr(t)
		args = append(args, "-"+flag+"="+strings.Split(addr, ":")[1], "-"+flag+".grpc="+strings.Split(freeAddr(t), ":")[1])
	}
	s.process = startServer(t, addr, weed, args...)
	admin, err := minio.New(addr, &minio.Options{Creds: credentials.NewStaticV4("VIGIE", s.secret, "")})
	must(t, err)
	until(t, patience, "a bucket", func() bool { return admin.MakeBucket(t.Context(), "country", minio.MakeBucketOptions{}) == nil })
	address := func(scheme, addr, bucket string) string {
		return fmt.Sprintf("%s://VIGIE@%s/%s/vigie?timeout=10s", scheme, addr, bucket)
	}
	s.to = address("s3+http", addr, "country")
	s.addRefusal(s.to, "not the secret key", "signature")
	s.addRefusal(s.to, "", "set backup.secret")
	s.addRefusal(address("s3", addr, "country"), s.secret, "HTTPS")
	s.addRefusal(address("s3+http", freeAddr(t), "country"), s.secret, "connection refused")
	return s
}

// Each server takes backups and gives them back. When it refuses, hangs or is full, that is a task and searches go on.
func TestE2EBackupsGoToRealServers(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	for name, start := range map[string]func(*testing.T) *backupServer{"OpenSSH": startOpenSSH, "SeaweedFS": startSeaweedFS} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := start(t)
			c := startNodes(t, clustertest.Options{Nodes: 1})
			v := newCLI(t, c)
			v.addExampleEntry()
			key := v.takeBackupKey()
			expectFailure := func(cause string) {
				t.Helper()
				v.fails(exitFailure, cause, "backup", "now")
				t.Log(v.listBackups().Failure)
				v.has(v.ok("status"), "A backup has failed")
				v.searchExampleEntry()
			}
			expectSuccess := func() {
				t.Helper()
				v.has(v.ok("backup", "now"), "sent to")
				v.awaitBackupTasks()
			}
			for _, refusal := range server.refusals {
				v.setDestination(refusal.to, refusal.secret)
				expectFailure(refusal.cause)
			}
			v.setDestination(server.to, server.secret)
			expectSuccess()

			must(t, server.process.Signal(syscall.SIGSTOP))
			expectFailure("stopped answering")
			v.has(v.ok("backup", "list"), "UNKNOWN", "does not answer")
			sendLargeFile(t, v, c, server)
			expectSuccess()

			filler := filepath.Join(server.disk, "filler")
			testkit.FillDisk(t, filler)
			expectFailure("may be full")
			must(t, os.Remove(filler))
			until(t, 3*patience, "the server takes files again", func() bool {
				code, _, _ := v.run(t.Context(), "", "backup", "now")
				return code == exitOK
			})

			checkDestination(t, v, c, key)
			secret := writeFile(t, filepath.Join(t.TempDir(), "secret"), []byte(server.secret))
			for _, shown := range []string{string(readFile(t, c.LogFile(0))), v.ok("audit", "list", "--json"), v.ok("settings", "show")} {
				if strings.Contains(shown, strings.TrimSpace(server.secret)) {
					t.Error("the secret is shown")
				}
			}
			must(t, c.Close())
			must(t, os.RemoveAll(c.Dir(0)))
			phoenix := restoreOnEmptyMachine(t, server.to, "--identity", key, "--secret-file", secret)
			phoenix.searchExampleEntry()
			phoenix.has(phoenix.ok("backup", "now"), "sent to")
		})
	}
}

// checkDestination has the old backups deleted at the destination, and fetches the new one from there.
func checkDestination(t *testing.T, v *cli, c *clustertest.Cluster, key string) {
	listSent := func() []client.BackupFile { return v.listBackups().Places[1].Files }
	if sent := listSent(); len(sent) < 3 {
		t.Errorf("the destination has %+v", sent)
	}
	v.set("backup.keep=1d")
	v.ok("backup", "now")
	if sent := listSent(); len(sent) != 1 || sent[0].Name != v.listBackups().Last.Name {
		t.Errorf("the destination has %+v", sent)
	}
	must(t, os.RemoveAll(filepath.Join(c.Dir(0), "data", "backups")))
	file := filepath.Join(t.TempDir(), "fetched")
	v.ok("backup", "fetch", "--out", file)
	v.ok("backup", "verify", file, "--identity", key)
}

// sendLargeFile puts a file that goes in several parts in the place of the backup that the stopped server has not taken. It lets the
// server go on, and fetches the file back once the node has sent it unasked.
func sendLargeFile(t *testing.T, v *cli, c *clustertest.Cluster, server *backupServer) {
	content := make([]byte, 40<<20)
	for i := range content {
		content[i] = byte(i % 251)
	}
	local := writeFile(t, filepath.Join(c.Dir(0), "data", "backups", v.listBackups().Last.Name), content)
	must(t, server.process.Signal(syscall.SIGCONT))
	v.awaitBackupTasks()
	must(t, os.Remove(local))
	v.ok("backup", "fetch", "--out", local)
	if !bytes.Equal(readFile(t, local), content) {
		t.Error("another file came back")
	}
}
