//go:build e2e

package e2e

import (
	"bufio"
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// emulatedPatience is how long anything may take on an emulated processor.
const emulatedPatience = 20 * time.Minute

// kernelOptions also spare the emulator work: with random addresses, it would translate each program anew at every start.
const kernelOptions = "root=/dev/nvme0n1 rw rootwait quiet systemd.journald.forward_to_console " +
	"norandmaps mitigations=off init_on_alloc=0"

// hardware is an emulated machine, and the folder in which tools/applianceimage.sh has made its system.
type hardware struct{ folder, emulator, board, processor, console string }

// emulatedHardware has the machines by the values of $VIGIE_APPLIANCE.
var emulatedHardware = map[string]hardware{
	"1":     {"var/appliance", "qemu-system-x86_64", "q35", "Haswell-v4,-erms", "ttyS0"},
	"atom":  {"var/platforms/amd64", "qemu-system-x86_64", "q35", "Denverton,-erms", "ttyS0"},
	"arm64": {"var/platforms/arm64", "qemu-system-aarch64", "virt", "cortex-a72", "ttyAMA0"},
}

// virtualMachine is the Debian of tools/applianceimage.sh in QEMU, with a USB stick's folder and an empty data disk.
type virtualMachine struct {
	t *testing.T
	hardware
	dir      string
	qemu     *exec.Cmd
	keyboard net.Conn
	screen   *bufio.Scanner
}

// newVirtualMachine makes the disks, with the named image as the system. The stick has the FAT file system.
func newVirtualMachine(t *testing.T, image string) *virtualMachine {
	m := &virtualMachine{t: t, hardware: emulatedHardware[os.Getenv("VIGIE_APPLIANCE")], dir: t.TempDir()}
	runOutside(t, repoRoot, "cp", "--sparse=always", filepath.Join(m.folder, image), filepath.Join(m.dir, "disk"))
	runOutside(t, repoRoot, "cp", filepath.Join(m.folder, "vmlinuz"), m.dir)
	runOutside(t, m.dir, "mke2fs", "-q", "-t", "ext4", "data", "2G")
	must(t, os.Mkdir(filepath.Join(m.dir, "stick"), 0o755))
	runOutside(t, repoRoot, "cp", "-r", "bin/vigie-usb", filepath.Join(m.dir, "stick"))
	t.Cleanup(func() {
		m.cutPower()
		if console, _ := os.ReadFile(filepath.Join(m.dir, "console")); t.Failed() {
			t.Logf("the console:\n%s", console[max(0, len(console)-6000):])
		}
	})
	return m
}

// boot cuts the power, if it is on, and starts the machine. DHCP gives it the address, whose port 8443 the test then reaches.
// Without an address it has no network card.
func (m *virtualMachine) boot(address string, options ...string) {
	m.t.Helper()
	m.cutPower()
	network := "none"
	if address != "" {
		// The machine would drop a connection that comes from its own address.
		runOutside(m.t, m.dir, "ip", "route", "replace", "local", address, "dev", "lo", "src", "127.0.0.1", "table", "local")
		subnet := address[:strings.LastIndex(address, ".")]
		network = fmt.Sprintf("user,model=virtio-net-pci,ipv6=off,net=%[1]s.0/24,host=%[1]s.254,dns=%[1]s.253,dhcpstart=%[2]s,"+
			"hostfwd=tcp:%[2]s:8443-%[2]s:8443", subnet, address)
	}
	port, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	must(m.t, err)
	defer port.Close()
	keyboard := []string{"-serial", "chardev:keyboard"}
	if m.board == "virt" { // This board has one serial port.
		keyboard = []string{"-device", "pci-serial,chardev=keyboard"}
	}
	m.qemu = exec.Command(m.emulator, slices.Concat([]string{
		"-M", m.board, "-cpu", m.processor, "-m", "2048", "-nodefaults", "-display", "none", "-nic", network,
		"-drive", "file=disk,format=raw,if=none,id=system", "-device", "nvme,drive=system,serial=1",
		"-drive", "file=fat:stick,format=raw,if=virtio,readonly=on", "-drive", "file=data,format=raw,if=virtio",
		"-kernel", "vmlinuz", "-append", kernelOptions + " console=" + m.console,
		"-serial", "file:console", "-chardev", fmt.Sprintf("socket,id=keyboard,host=127.0.0.1,port=%d", port.Addr().(*net.TCPAddr).Port),
	}, keyboard, options)...)
	m.qemu.Dir = m.dir
	var complaints bytes.Buffer
	m.qemu.Stderr = &complaints
	must(m.t, m.qemu.Start())
	must(m.t, port.SetDeadline(time.Now().Add(patience)))
	if m.keyboard, err = port.Accept(); err != nil {
		m.cutPower()
		m.t.Fatalf("QEMU did not start: %s", &complaints)
	}
	m.screen = bufio.NewScanner(m.keyboard)
	m.readAnswer()
	m.run("systemctl is-system-running --wait; until [ -e /dev/vda1 ]; do sleep 1; done")
	m.run("mkdir -p /media/usb; mount -r /dev/vda1 /media/usb")
	if address != "" {
		m.run("until ip address | grep -qw " + address + "; do sleep 1; done")
	}
}

// cutPower loses what the machine has not yet written to its disks.
func (m *virtualMachine) cutPower() {
	if m.qemu != nil && m.qemu.Process != nil {
		_ = m.qemu.Process.Kill()
		_ = m.qemu.Wait()
	}
	if m.keyboard != nil {
		m.keyboard.Close()
	}
	m.qemu, m.keyboard = nil, nil
}

// run types a command as root. It must succeed, and print the wanted words.
func (m *virtualMachine) run(command string, want ...string) string {
	m.t.Helper()
	began := time.Now()
	// The machine has no TPM.
	_, err := fmt.Fprintf(m.keyboard, "(export VIGIE_TPM=none; %s) </dev/null; printf '\\nended with %%d\\n' $?\n", command)
	must(m.t, err)
	out, code := m.readAnswer()
	m.t.Logf("%4.0f s  %.100s", time.Since(began).Seconds(), command)
	if code != "0" {
		m.t.Errorf("exit %s:\n%s", code, out)
	}
	for _, words := range want {
		if !strings.Contains(out, words) {
			m.t.Errorf("no %q in:\n%s", words, out)
		}
	}
	return out
}

func (m *virtualMachine) readAnswer() (out, code string) {
	m.t.Helper()
	must(m.t, m.keyboard.SetReadDeadline(time.Now().Add(emulatedPatience)))
	for m.screen.Scan() {
		if code, isEnd := strings.CutPrefix(m.screen.Text(), "ended with "); isEnd {
			return out, code
		}
		out += m.screen.Text() + "\n"
	}
	m.t.Fatalf("the machine does not answer: %v\n%s", m.screen.Err(), out)
	return "", ""
}
