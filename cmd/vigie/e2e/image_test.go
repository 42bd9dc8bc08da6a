//go:build e2e

package e2e

import (
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

const containerGuide = "docs/guide/container.md"

// containerHost runs the image with podman, in a store of its own and in the network namespace of make test-image.
type containerHost struct {
	*cli
	dir string
}

func newContainerHost(t *testing.T) *containerHost {
	image := os.Getenv("VIGIE_IMAGE")
	if image == "" {
		t.Skip("make test-image runs this")
	}
	if routes := runOutside(t, ".", "ip", "route"); routes != "" {
		t.Fatal("this test publishes ports, and needs a network namespace of its own")
	}
	runOutside(t, ".", "ip", "link", "set", "lo", "up")
	// podman limits the length of its paths.
	dir, err := os.MkdirTemp("", "image")
	must(t, err)
	h := &containerHost{cli: &cli{t: t}, dir: dir}
	// runc also works with the first version of cgroups, and slirp4netns needs no firewall.
	writeFile(t, filepath.Join(dir, "containers.conf"), []byte(`[containers]
netns = "slirp4netns"
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "none"
`))
	t.Cleanup(func() {
		out, _ := h.try("for name in $(podman ps --all --quiet); do podman logs --tail 20 $name; done; podman rm --all --force --time 0")
		if t.Failed() {
			t.Log(out)
		}
		must(t, os.RemoveAll(dir))
	})
	h.run("podman load -i " + image)
	h.follow("/dev/urandom")
	h.run("podman secret create vigie-master secrets/vigie-master")
	return h
}

func (h *containerHost) try(script string) (string, error) {
	const alias = `podman() { command podman --root "$PWD/store" --runroot "$PWD/run" --tmpdir "$PWD/tmp" --storage-driver vfs "$@"; }; `
	cmd := exec.Command("sh", "-ec", alias+script)
	cmd.Dir, cmd.Env = h.dir, append(os.Environ(), "CONTAINERS_CONF="+filepath.Join(h.dir, "containers.conf"))
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (h *containerHost) run(script string) string {
	h.t.Helper()
	out, err := h.try(script)
	if err != nil {
		h.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return out
}

// follow runs the guide's command with these words.
func (h *containerHost) follow(words string) string {
	h.t.Helper()
	return h.run(strings.ReplaceAll(strings.Join(documented(h.t, containerGuide, words), "\n"), "dakar.vigie.example", "localhost"))
}

func (h *containerHost) awaitHealth(name string) {
	h.t.Helper()
	until(h.t, 5*patience, name+" is not healthy", func() bool {
		time.Sleep(time.Second)
		_, err := h.try("podman healthcheck run " + name)
		return err == nil
	})
}

// signIn signs the first administrator in at a container, and returns his one-time password.
func (h *containerHost) signIn(name string) string {
	h.t.Helper()
	password := regexp.MustCompile(`\w{5}(-\w{5}){3}`).FindString(h.run("podman exec " + name + " cat first-start.txt"))
	h.run("printf '%s\\n' '" + password + "' 'a long secret sentence' | podman exec -i " + name + " vigie login admin")
	return password
}

// TestImageKeepsANode sets a node up on an empty volume, replaces its container, and restores its backup.
func TestImageKeepsANode(t *testing.T) {
	h := newContainerHost(t)
	const refused = "! podman run --rm -v vigie:/var/lib/vigie "
	h.has(h.run(refused+"vigie"), "set VIGIE_COUNTRY")
	h.has(h.run(refused+"-e VIGIE_HOST=h -e VIGIE_COUNTRY=Nowhere -e VIGIE_AUTHORITY=x vigie"), "--country")
	h.has(h.run(refused+"-e VIGIE_HOST=h -e VIGIE_COUNTRY=SEN -e VIGIE_AUTHORITY=x vigie"), "/run/secrets/vigie-master")

	h.follow("VIGIE_COUNTRY=SEN")
	h.awaitHealth("vigie")
	h.has(h.follow("cat first-start.txt"), "holds no key")
	h.run("! podman exec vigie vigie user list")
	if password := h.signIn("vigie"); strings.Contains(h.run("podman logs vigie"), password) {
		t.Errorf("the password %q stands in the log", password)
	}
	h.run("podman exec vigie grep -q '^vigie-sealed-key/1 credential:vigie-master' data/keys/node.key")
	expectEqual(t, "the user", h.run("podman exec vigie id -un"), "vigie\n")
	h.has(h.run("podman exec vigie vigie doctor"), "reid-0095", "can open no file", "connected")
	const inside, portrait = "podman exec vigie vigie ", "/usr/share/vigie/demo-faces/profile-picture-1.jpg"
	h.run(inside + "entry add --name 'KONATE, Zoumana' --birth 1984-05-17 --category smuggler --action arrest --legal-basis warrant " +
		"--offence smuggling --case DKR-12 --photo " + portrait + " --until " + time.Now().AddDate(0, 6, 0).Format(time.DateOnly))
	const search = inside + "match photo " + portrait + " --purpose test --reason trial"
	h.has(h.run(search), "KONATE")

	h.follow("podman stop")
	h.has(h.run(refused+"vigie"), "/run/secrets/vigie-master")
	h.follow("VIGIE_COUNTRY=SEN")
	h.awaitHealth("vigie")
	h.has(h.run(search), "KONATE")
	h.follow("ca.pem")
	h.has(h.run("curl --silent --noproxy '*' --cacert ca.pem https://localhost:8443/health/ready"), "ready")

	h.backUp("vigie")
	h.run("mkdir backups; podman cp vigie:/var/lib/vigie/tmp/. backups; chmod -R a+rX backups")

	// Without its data the node must not come back as a new cluster, whose list is empty.
	h.follow("podman stop")
	h.run("podman run --rm -v vigie:/var/lib/vigie --entrypoint rm vigie -r data")
	h.has(h.run(refused+"-e VIGIE_COUNTRY=SEN -e VIGIE_AUTHORITY=x vigie"), "names no node")

	h.run("podman volume rm vigie")
	key := regexp.MustCompile(`your API key +(\S+)`).FindStringSubmatch(h.follow("vigie restore"))[1]
	h.follow("VIGIE_COUNTRY=SEN")
	h.awaitHealth("vigie")
	h.run("! podman exec vigie vigie user list")
	h.has(h.run(strings.Replace(search, "exec ", "exec -e VIGIE_KEY="+key+" ", 1)), "KONATE")
}

func (h *containerHost) backUp(name string) {
	h.t.Helper()
	inside := "podman exec " + name + " vigie "
	recipient := regexp.MustCompile(`age1\w+`).FindString(h.run(inside + "backup key --out tmp/backup.key"))
	h.run(inside + "backup --to tmp/vigie.backup --recipient " + recipient)
}

// TestImageSuitsAStrictHost runs a node as Kubernetes and OpenShift do: with no place to write but its volume, as a user of the host's
// choice, and with all files opened to the group before each start.
func TestImageSuitsAStrictHost(t *testing.T) {
	h := newContainerHost(t)
	const start = "podman run -d --name vigie --read-only --read-only-tmpfs=false -v vigie:/var/lib/vigie " +
		`-v "$PWD/secrets/vigie-master:/run/secrets/vigie-master:ro" ` +
		"-e VIGIE_HOST=localhost -e VIGIE_COUNTRY=SEN -e VIGIE_AUTHORITY=Police --passwd=false --user "
	h.run(start + "12345:0 vigie")
	h.awaitHealth("vigie")
	h.signIn("vigie")
	h.backUp("vigie")
	for _, user := range []string{"12345:0", "23456:0"} {
		h.follow("podman stop")
		h.run("chmod -R g+rwX $(podman volume inspect --format '{{.Mountpoint}}' vigie)")
		h.run(start + user + " vigie")
		h.awaitHealth("vigie")
		h.has(h.run("podman exec vigie vigie user list"), "admin")
	}
}

// TestImageIsUnhealthyWithoutItsNode asks a container whose node is not running, while another server answers at the demo's port.
func TestImageIsUnhealthyWithoutItsNode(t *testing.T) {
	h := newContainerHost(t)
	listener, err := net.Listen("tcp", "127.0.0.1:8080")
	must(t, err)
	other := &httptest.Server{Listener: listener, Config: &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})}}
	other.Start()
	defer other.Close()
	const run = "podman run --rm --network host --secret vigie-master -v vigie:/var/lib/vigie "
	h.run(run + "-e VIGIE_HOST=localhost -e VIGIE_COUNTRY=SEN -e VIGIE_AUTHORITY=Police vigie init --no-key")
	expectEqual(t, "the status", h.run(run+"vigie health 2>/dev/null || echo $?"), "1\n")
}

// TestImageJoins adds a voter and an edge post to a node, each in a container that reaches the others at their published ports.
func TestImageJoins(t *testing.T) {
	h := newContainerHost(t)
	runOutside(t, ".", "ip", "address", "replace", "10.9.0.1", "dev", "lo")
	runOutside(t, ".", "ip", "address", "replace", "10.9.0.2", "dev", "lo")
	const start = "podman run -d --secret vigie-master -e VIGIE_SET=faces.engine=off "
	h.run(start + "--name first -p 10.9.0.1:8443-8445:8443-8445 -e VIGIE_HOST=10.9.0.1 " +
		"-e VIGIE_COUNTRY=SEN -e VIGIE_AUTHORITY=Police vigie")
	h.awaitHealth("first")
	h.signIn("first")
	token := regexp.MustCompile(`vigie1\.\S+`).FindString(h.run("podman exec first vigie token create"))
	h.run(start + "--name second -p 10.9.0.2:8443-8445:8443-8445 -e VIGIE_HOST=10.9.0.2 -e VIGIE_NAME=dakar-2 -e VIGIE_JOIN_TOKEN=" +
		token + " vigie")
	h.awaitHealth("second")
	h.has(h.run("podman exec first vigie status"), "dakar-2")
	invitation := regexp.MustCompile(`vigie-post1\.\S+`).FindString(h.run("podman exec first vigie cluster post add kidira"))
	h.run(start + "--name post -e VIGIE_HOST=10.9.0.3 -e VIGIE_INVITATION=" + invitation + " vigie")
	h.awaitHealth("post")
}

// TestImageTellsOfAnOpenDecoder runs doctor in a container that may not install a filter.
func TestImageTellsOfAnOpenDecoder(t *testing.T) {
	h := newContainerHost(t)
	const profile = `{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["seccomp"], "action": "SCMP_ACT_ERRNO"}]}`
	writeFile(t, filepath.Join(h.dir, "profile.json"), []byte(profile))
	h.has(h.run("! podman run --rm --security-opt seccomp=profile.json vigie doctor"), "NOT CONFINED")
}

func TestImageShowsTheDemo(t *testing.T) {
	h := newContainerHost(t)
	h.run(strings.Replace(documented(t, containerGuide, "vigie demo")[0], "--rm -it", "-d --name demo", 1))
	var address string
	until(t, 5*patience, "the demo prints no address", func() bool {
		time.Sleep(time.Second)
		address = regexp.MustCompile(`http://localhost:8080/\?secret=\w+`).FindString(h.run("podman logs demo"))
		return address != ""
	})
	h.has(h.run("podman logs demo"), "A face is found")
	h.awaitHealth("demo")
	h.has(h.run("curl --silent --noproxy '*' --fail --location --cookie-jar jar '"+address+"'"), "<html")
	expectEqual(t, "without the secret", fetchStatus(t, &http.Transport{}, "http://localhost:8080/", ""), http.StatusForbidden)
}
