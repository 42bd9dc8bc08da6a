//go:build e2e

package e2e

import (
	"net"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-tpm/tpm2"
	"github.com/google/go-tpm/tpm2/transport"
)

// softTPM is an emulated TPM on the loopback. It locks after three failures.
type softTPM struct {
	t         *testing.T
	dir, addr string
	process   *exec.Cmd
}

func startTPM(t *testing.T) *softTPM {
	if _, err := exec.LookPath("swtpm"); err != nil {
		loudSkip(t, "no TPM emulator: apt-get install swtpm")
	}
	s := &softTPM{t: t, dir: t.TempDir(), addr: "127.0.0.1:" + freePort(t)}
	s.powerOn()
	t.Cleanup(s.cutPower)
	return s
}

func (s *softTPM) powerOn() {
	_, port, _ := strings.Cut(s.addr, ":")
	s.process = exec.Command("swtpm", "socket", "--tpm2", "--tpmstate", "dir="+s.dir,
		"--server", "type=tcp,bindaddr=127.0.0.1,port="+port, "--flags", "not-need-init,startup-clear")
	must(s.t, s.process.Start())
	until(s.t, patience, "swtpm listens", func() bool {
		conn, err := net.Dial("tcp", s.addr)
		return err == nil && conn.Close() == nil
	})
}

func (s *softTPM) cutPower() {
	must(s.t, s.process.Process.Kill())
	_ = s.process.Wait() // It reports the signal.
}

func (s *softTPM) use(f func(transport.TPM)) {
	conn, err := net.Dial("tcp", s.addr)
	must(s.t, err)
	defer conn.Close()
	f(transport.FromReadWriter(conn))
}

func (s *softTPM) countFailures() (n uint32) {
	s.use(func(chip transport.TPM) {
		ask := tpm2.GetCapability{Capability: tpm2.TPMCapTPMProperties, Property: uint32(tpm2.TPMPTLockoutCounter), PropertyCount: 1}
		got, err := ask.Execute(chip)
		must(s.t, err)
		list, err := got.CapabilityData.Data.TPMProperties()
		must(s.t, err)
		n = list.TPMProperty[0].Value
	})
	return n
}

// useCountedKey uses a key without noDA, as systemd-creds does.
func (s *softTPM) useCountedKey() (refusal error) {
	s.use(func(chip transport.TPM) {
		template := tpm2.ECCSRKTemplate
		template.ObjectAttributes.NoDA = false
		key, err := tpm2.CreatePrimary{PrimaryHandle: tpm2.TPMRHOwner, InPublic: tpm2.New2B(template)}.Execute(chip)
		must(s.t, err)
		parent := tpm2.NamedHandle{Handle: key.ObjectHandle, Name: key.Name}
		_, refusal = tpm2.Create{ParentHandle: parent, InPublic: tpm2.New2B(template)}.Execute(chip)
	})
	return refusal
}

// TestE2ETPMPowerCuts: power cuts count nothing against a sealed secret, which also opens after another program has locked
// the TPM, and opens on no other TPM.
func TestE2ETPMPowerCuts(t *testing.T) {
	t.Parallel()
	chip, v := startTPM(t), &cli{t: t}
	expect := func(code int, want, in, verb, device string) string {
		t.Helper()
		got, out, errs := v.run(t.Context(), in, "tpm", verb, device)
		if got != code || !strings.Contains(out+errs, want) {
			t.Fatalf("tpm %s: exit %d, want %d and %q\n%s%s", verb, got, code, want, out, errs)
		}
		return out
	}
	const secret = "the secret of this test\n"
	sealed := expect(exitOK, "VIGIE TPM", secret, "seal", chip.addr)
	for range 40 {
		chip.cutPower()
		chip.powerOn()
		expect(exitOK, secret, sealed, "open", chip.addr)
	}
	if n := chip.countFailures(); n != 0 {
		t.Errorf("the TPM has counted %d failures", n)
	}
	for range 3 {
		must(t, chip.useCountedKey())
		chip.cutPower()
		chip.powerOn()
	}
	if chip.useCountedKey() == nil {
		t.Fatal("these power cuts lock no TPM, so they prove nothing")
	}
	expect(exitOK, secret, sealed, "open", chip.addr)
	expect(exitFailure, "damaged", sealed[:len(sealed)/2], "open", chip.addr)

	other := startTPM(t)
	expect(exitFailure, "another TPM", sealed, "open", other.addr)
	other.use(func(chip transport.TPM) {
		_, err := tpm2.HierarchyChangeAuth{AuthHandle: tpm2.TPMRHOwner, NewAuth: tpm2.TPM2BAuth{Buffer: []byte("owned")}}.Execute(chip)
		must(t, err)
	})
	expect(exitFailure, "owner's password", secret, "seal", other.addr)
}

// inThrowawayRoot runs the script $0 in a copy of this machine's file system, with vigie and vigie-run installed.
const inThrowawayRoot = `set -e
{ mount -t tmpfs none $DIR && mkdir $DIR/{up,work,root} &&
	mount -t overlay none -o lowerdir=/,upperdir=$DIR/up,workdir=$DIR/work $DIR/root; } || { echo NO OVERLAY; exit; }
mount -t proc none $DIR/root/proc; mount --bind /dev $DIR/root/dev; mount -t tmpfs -o mode=755 none $DIR/root/run
install $BINARY $DIR/root/usr/bin/vigie; install $RUNNER $DIR/root/usr/sbin/vigie-run
exec chroot $DIR/root bash -c "$0"`

// sealedByTPM follows the manual. Only the service manager is a stand-in.
const sealedByTPM = `set -eux
says() { want=$1; shift; "$@" >/run/said 2>&1 || true; grep -- "$want" /run/said || { cat /run/said; false; }; }
id vigie || useradd --system --home-dir /var/lib/vigie vigie
rm -rf /etc/credstore.encrypted /etc/vigie /var/lib/vigie; install -d -o vigie -m 700 /etc/vigie /var/lib/vigie
mkdir -p /run/systemd/system; ln -sf /bin/true /usr/local/bin/systemctl; ln -sf /bin/true /usr/local/bin/systemd-run
config='--config /etc/vigie/vigie.yaml'
init="init $config --name n1 --country SEN --authority Test --api $API --cluster $CLUSTER --set faces.engine=off"
VIGIE_TPM=/run/absent says 'nothing was sealed' vigie-run $init
[ -e /dev/tpmrm0 ] || says 'has no TPM' vigie-run $init
test -z "$(find /etc/credstore.encrypted /var/lib/vigie -type f)"

export VIGIE_TPM=$FIRST VIGIE_CONTEXT=/etc/vigie/context.json
vigie-run $init >/dev/null
grep LoadCredential=vigie-master:/run/vigie-unseal.socket /etc/systemd/system/vigie.service.d/credential.conf
says "sealed by this machine's TPM" vigie-run doctor $config
secret=$(vigie-run --show-secret)
says '64 characters' vigie-run --enter-secret <<<"${secret:1}"
says 'another secret' vigie-run --enter-secret <<<"-${secret:1}"

VIGIE_TPM=$SECOND
says 'does not open on this machine' vigie-run fsck $config
vigie-run --enter-secret <<<"$secret"
vigie-run fsck $config
vigie-run serve $config >/run/log 2>&1 &
for i in $(seq 600); do vigie status >/dev/null 2>&1 && break; sleep 0.2; done
password=$(vigie-run user reset-password admin $config --reason forgotten | awk '/^one-time/ { print $3 }')
printf '%s\n' "$password" 'another long sentence' | vigie login admin
says 'vigie key forget' vigie-run doctor $config

rm -r /etc/credstore.encrypted; [ -s /etc/machine-id ] || echo 0123456789abcdef0123456789abcdef >/etc/machine-id
VIGIE_TPM=none vigie-run --enter-secret <<<"$secret"
test "$(vigie-run --show-secret)" = "$secret"
says 'sealed without a TPM' vigie-run doctor $config
`

// TestE2ETPMSealsANode: vigie-run seals a new node with the TPM, and the secret from the safe opens it on a new mainboard.
func TestE2ETPMSealsANode(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("systemd-creds"); err != nil || exec.Command("unshare", "--mount", "--pid", "--fork", "true").Run() != nil {
		loudSkip(t, "it needs systemd-creds, and root for a mount namespace")
	}
	cmd := exec.CommandContext(t.Context(), "unshare", "--mount", "--pid", "--fork", "--kill-child",
		"bash", "-c", inThrowawayRoot, sealedByTPM)
	cmd.Env = []string{
		"PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "DIR=" + t.TempDir(),
		"BINARY=" + vigieBinary(t), "RUNNER=" + repoRoot + "/packaging/vigie-run",
		"FIRST=" + startTPM(t).addr, "SECOND=" + startTPM(t).addr, "API=" + freeAddr(t), "CLUSTER=" + freeAddr(t),
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	} else if strings.Contains(string(out), "NO OVERLAY") {
		loudSkip(t, string(out))
	}
}
