//go:build e2e && linux

package e2e

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"vigie/internal/testkit"
)

// eximConfig has Exim listen at the port %[2]s of loopback, demand TLS and a password, and deliver to the folder %[1]s alone. It wants
// %[3]s of free space, and knows no user "gone".
const eximConfig = `
primary_hostname = police.example
local_interfaces = 127.0.0.1.%[2]s
spool_directory = %[1]s/spool
log_file_path = %[1]s/%%s.log
exim_path = %[1]s/exim4
keep_environment = LD_PRELOAD : ^NSS_WRAPPER_
check_spool_space = %[3]s
tls_advertise_hosts = *
tls_certificate = %[1]s/certificate.pem
tls_privatekey = %[1]s/key.pem
acl_smtp_rcpt = recipient
begin acl
recipient:
  deny local_parts = gone
       message = no such user
  accept authenticated = *
begin routers
all:
  driver = accept
  transport = folder
begin transports
folder:
  driver = appendfile
  directory = %[1]s/mail
  maildir_format
begin authenticators
PLAIN:
  driver = plaintext
  server_prompts = :
  server_advertise_condition = ${if def:tls_in_cipher}
  server_condition = ${if eq{$auth2 $auth3}{vigie a long mail password}}
`

// exim is Debian's default mail server. It runs unpacked, as an unprivileged user whom only libnss-wrapper knows by Exim's name.
type exim struct {
	t         *testing.T
	dir, addr string
	daemon    *exec.Cmd
}

func newExim(t *testing.T, program string) *exim {
	dir, err := os.MkdirTemp("", "exim") // A test's own folder is closed to other users.
	must(t, err)
	e := &exim{t: t, dir: dir}
	t.Cleanup(func() { e.stop(); _ = os.RemoveAll(dir) })
	lender := httptest.NewTLSServer(nil) // It lends a free port, and a certificate for 127.0.0.1.
	lender.Close()
	e.addr = lender.Listener.Addr().String()
	key, err := x509.MarshalPKCS8PrivateKey(lender.TLS.Certificates[0].PrivateKey)
	must(t, err)
	must(t, os.Chmod(dir, 0o777))
	for name, content := range map[string][]byte{
		"exim4":           testkit.ReadFile(t, program),
		"certificate.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: lender.Certificate().Raw}),
		"key.pem":         pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		"passwd":          fmt.Appendf(nil, "root:x:0:0::/:\nDebian-exim:x:%[1]d:%[1]d::/:\n", chooseEximUser()),
		"group":           fmt.Appendf(nil, "root:x:0:\nDebian-exim:x:%d:\n", chooseEximUser()),
	} {
		must(t, os.WriteFile(filepath.Join(dir, name), content, 0o755))
	}
	return e
}

func chooseEximUser() uint32 {
	const nobody = 65534
	if os.Getuid() == 0 {
		return nobody
	}
	return uint32(os.Getuid())
}

// start runs the server anew. It takes no mail while its disk has less than neededSpace.
func (e *exim) start(neededSpace string) {
	e.stop()
	_, port, _ := net.SplitHostPort(e.addr)
	config := filepath.Join(e.dir, "exim.conf")
	must(e.t, os.WriteFile(config, fmt.Appendf(nil, eximConfig, e.dir, port, neededSpace), 0o644))
	e.daemon = exec.Command(filepath.Join(e.dir, "exim4"), "-C", config, "-bdf")
	e.daemon.Env = []string{
		"LD_PRELOAD=libnss_wrapper.so", "NSS_WRAPPER_PASSWD=" + e.dir + "/passwd", "NSS_WRAPPER_GROUP=" + e.dir + "/group",
	}
	e.daemon.Dir, e.daemon.Stderr = e.dir, os.Stderr
	if user := chooseEximUser(); os.Getuid() == 0 {
		e.daemon.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: user, Gid: user}}
	}
	must(e.t, e.daemon.Start())
	until(e.t, patience, "Exim does not listen", func() bool {
		conn, err := net.Dial("tcp", e.addr)
		return err == nil && conn.Close() == nil
	})
}

func (e *exim) stop() {
	if e.daemon != nil && e.daemon.Process != nil {
		_ = e.daemon.Process.Kill()
		_ = e.daemon.Wait()
	}
	e.daemon = nil
}

func (e *exim) read() (mails string) {
	files, _ := filepath.Glob(filepath.Join(e.dir, "mail/new/*"))
	for _, file := range files {
		mails += decodeMail(testkit.ReadFile(e.t, file))
	}
	return mails
}

// TestExim: the alarm goes through a real mail server. While that is down, refuses, hangs or is full, it is a task and searches go on;
// afterwards each message arrives once.
func TestExim(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	program := os.Getenv("VIGIE_EXIM")
	if program == "" {
		t.Skip("needs Exim: make test-mail")
	}
	e, v := newExim(t, program), newAccount(t, startBriskNodes(t, 1), "alarm.awa", "administrator", 0)
	setPassword := func(password string, more ...string) {
		file := testkit.WriteFile(t, filepath.Join(t.TempDir(), "password"), []byte(password))
		v.changeSettings(append(more, "--file", "alarm.password="+file)...)
	}
	await := func(words string) {
		t.Helper()
		until(t, patience, "no mail says "+words, func() bool { return countNews(e.read(), words) > 0 })
	}
	e.start("1K")
	setPassword("a long mail password", "alarm.to=chef@police.example", "alarm.server="+e.addr, "alarm.user=vigie", "alarm.language=en")
	v.until([]string{"The alarm does not reach chef@police.example", "unknown authority"}, "status")
	v.changeSettings("--file", "alarm.certificates="+filepath.Join(e.dir, "certificate.pem"))
	await("Vigie is running")

	var incidents []string
	signal := func(s syscall.Signal) func() { return func() { must(t, e.daemon.Process.Signal(s)) } }
	for _, x := range []struct {
		cause       string
		spoil, mend func()
	}{
		{"connection refused", e.stop, func() { e.start("1K") }},
		{"535", func() { setPassword("another password") }, func() { setPassword("a long mail password") }},
		{"timeout", signal(syscall.SIGSTOP), signal(syscall.SIGCONT)},
		{"452", func() { e.start("999999G") }, func() { e.start("1K") }},
	} {
		x.spoil()
		incident := v.openIncident()
		until(t, patience, "no task says "+x.cause, func() bool {
			v.has(v.ok("match", "name", "Nobody Atall", "--purpose", "test", "--reason", "end-to-end test", "--timeout", "15s"),
				"No candidate")
			_, task, _ := strings.Cut(v.ok("status"), "The alarm does not reach")
			task, _, _ = strings.Cut(task, "The messages wait")
			return strings.Contains(task, x.cause)
		})
		x.mend()
		await(incident)
		incidents = append(incidents, incident)
	}

	v.changeSettings("alarm.to=chef@police.example, gone@police.example")
	await("Ended: node1: The alarm does not reach chef@police.example")
	await("node1: The alarm does not reach gone@police.example")
	code, said, _ := v.run(t.Context(), "", "alarm", "test")
	if v.has(said, "has taken it", "no such user"); code != exitFailure {
		t.Errorf("a test that fails for one recipient ends with %d", code)
	}
	for _, incident := range incidents {
		if got := countNews(e.read(), incident); got != 1 {
			t.Errorf("%s arrived %d times", incident, got)
		}
	}
	v.lacks(v.ok("status")+v.ok("settings", "show")+e.read(), "a long mail password")
}
