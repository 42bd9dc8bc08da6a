//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// TestLinkedLibraries holds all that the program loads at its start against the libraries whose licences have been read.
func TestLinkedLibraries(t *testing.T) {
	t.Parallel()
	needFaces(t)
	known := strings.Fields(`
		libdlib libblas libcblas liblapack libopenblas libatlas libjpeg libopenjp2 libpng16 libz libdav1d libgif libsqlite3
		libX11 libxcb libXau libXdmcp libbsd libmd libwebp libsharpyuv libjxl libjxl_cms libjxl_threads libhwy liblcms2
		libbrotlicommon libbrotlidec libbrotlienc`) // These have permissive licences.
	// These are under the LGPL.
	known = append(known, "libc", "libm", "libdl", "libpthread", "libresolv", "libde265", "libquadmath")
	// These have GCC's runtime exception.
	known = append(known, "libstdc++", "libgcc_s", "libgfortran")
	linked := regexp.MustCompile(`(?m)^\s*(lib[^.]+)\.`).FindAllStringSubmatch(runOutside(t, ".", "ldd", os.Getenv("VIGIE_BINARY")), -1)
	for _, m := range linked {
		if !slices.Contains(known, m[1]) {
			t.Errorf("the program links %s: read its licence, and list it here unless it is the GPL", m[1])
		}
	}
	if len(linked) == 0 {
		t.Error("ldd lists no library")
	}
}

// TestE2EEveryFormat has the sandboxed process read the drawn face from every sample file.
func TestE2EEveryFormat(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	models, _ := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	v, id := newCLI(t, c), enrolHolder(t, c, "OOA158826", readFile(t, cards+"plain.jp2"))
	files, _ := filepath.Glob(cards + "*.*")
	others, _ := filepath.Glob(cards + "../specimen*")
	for _, file := range slices.Concat(files, others, []string{cards + "pages/one-face.pdf"}) {
		if strings.Contains(file, "fax") { // Black and white leave too little of the face.
			var photo client.PhotoFile
			call(t, c, 0, "POST", "/v1/photos/convert", mustJSON(t, client.PhotoFile{Image: readFile(t, file)})).decode(t, &photo)
			checkShown(t, file, photo.Image)
			continue
		}
		v.has(v.ok(append([]string{"match", "photo", "--json", file}, forTest...)...), id)
	}
}

// TestE2EDecoderIsReplaced ends the vigie-decode of a node, which reads the next PDF all the same.
func TestE2EDecoderIsReplaced(t *testing.T) {
	t.Parallel()
	models, _ := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models, Set: map[string]string{"faces.workers": "1"}})
	v, id := newCLI(t, c), enrolHolder(t, c, "OOA158826", readFile(t, cards+"lzma.tif"))
	worker, _ := faceWorker(t, c.PID(0))
	decoder, status := faceWorker(t, worker)
	v.has(status, "vigie-decode")
	must(t, syscall.Kill(decoder, syscall.SIGKILL))
	v.has(v.ok(append([]string{"match", "photo", "--json", cards + "compact-alpha.pdf"}, forTest...)...), id)
}

// TestE2EGoFace changes a node from the fast path to go-face and back. Each finds the face that the other enrolled.
func TestE2EGoFace(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	config := filepath.Join(c.Dir(0), "vigie.yaml")
	portrait := func(n string) string { return filepath.Join(faces, "profile-picture-"+n+".jpg") }
	search := func(photo string, want ...string) string {
		t.Helper()
		var lead client.Lead
		must(t, json.Unmarshal([]byte(newCLI(t, c).ok(append([]string{"match", "photo", photo, "--json"}, forTest...)...)), &lead))
		found := slices.DeleteFunc(lead.Candidates, func(c client.Candidate) bool { return c.Threshold == "below" })
		if len(found) != len(want) || len(found) > 0 && found[0].EntryId != want[0] {
			t.Fatalf("%s: found %+v, want %v", photo, found, want)
		}
		return string(mustJSON(t, found))
	}
	setEngine := func(from, to string) {
		must(t, c.Stop(0))
		conf := regexp.MustCompile(`engine: "?`+from+`"?`).ReplaceAll(readFile(t, config), []byte(`engine: "`+to+`"`))
		writeFile(t, config, conf)
		must(t, c.Restart(t.Context(), 0))
	}
	first := enrolHolder(t, c, "OOA158826", readFile(t, portrait("1")))
	fast := search(portrait("1"), first)

	setEngine("on", "go-face")
	if again := search(portrait("1"), first); again == fast {
		t.Error("go-face gives the very score of the fast path, although it cuts other chips")
	}
	search(portrait("3"))
	second := enrolHolder(t, c, "OOA158827", readFile(t, cards+"plain.heic"))
	if _, status := faceWorker(t, c.PID(0)); !strings.Contains(status, "Seccomp:\t2") {
		t.Error("go-face runs outside the sandbox")
	}
	v := newCLI(t, c)
	v.has(v.ok("doctor", "--config", config), "the fast path gives go-face's", "faces.engine is go-face")

	setEngine("go-face", "on")
	search(cards+"dct.pdf", second)
}

// TestInstallGoesOn: neither an unknown system nor a failed download of the second encoder stops make.
func TestInstallGoesOn(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	system := writeFile(t, filepath.Join(dir, "os-release"), []byte("ID=fedora\n"))
	if out := runOutside(t, repoRoot, "make", "deps", "OS_RELEASE="+system, "APT=libabsent-dev"); !strings.Contains(out, "libabsent-dev") {
		t.Errorf("make deps does not list the libraries: %s", out)
	}
	var asked atomic.Int32
	makers := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Add(1)
		http.NotFound(w, r)
	}))
	defer makers.Close()
	for _, download := range []string{"yes", "no"} {
		out := runOutside(t, repoRoot, "make", "--old-file=build", "try-recommended", "MODELS=", "RUNTIME=", "ENCODERS="+dir,
			"URL="+makers.URL, "DOWNLOAD="+download)
		if asked.Load() != 1 || !strings.Contains(out, "misses about twice") || !strings.Contains(out, "vigie models add reid-0095") {
			t.Errorf("DOWNLOAD=%s, after %d requests: %s", download, asked.Load(), out)
		}
	}
}

// TestVersionFollowsTag runs the Makefile in a tree without git, then with a commit, with a tag, and beyond the tag.
func TestVersionFollowsTag(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	runOutside(t, repoRoot, "cp", "--parents", "Makefile", "packaging/package.mk", "tools/test.mk", "tools/platforms.mk",
		"benchmarks/bench.mk", "cmd/vigie/main.go", dir)
	const commit = "git -c user.name=t -c user.email=t@localhost commit -q --allow-empty -m t"
	const number, later = `\d+\.\d+\.\d+`, `\+\d{12}\.\w+`
	for _, step := range [][2]string{
		{"true", "v" + number + " " + number},
		{"git init -q && " + commit, "v" + number + `\+\w+ ` + number + later},
		{"git tag v7.8.9", `v7\.8\.9 7\.8\.9`},
		{commit, `v7\.8\.9-1-g\w+ 7\.8\.9` + later},
	} {
		out := runOutside(t, dir, "sh", "-c", step[0]+` && make --eval 'show: ; @echo $(VERSION) $(DEB_VERSION)' show 2>/dev/null`)
		if !regexp.MustCompile("^" + step[1] + "\n$").MatchString(out) {
			t.Errorf("after %q: %s", step[0], out)
		}
	}
}

// newRoot makes a Debian root, copies the sources and the fetched models into it, and runs $INSIDE there. Only apt uses the
// network, with this machine's settings. Go's build cache stays in var/debian-cache for the next run.
const newRoot = `set -eu
root=$1
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | head -1)
debootstrap --variant=minbase --include=make "$SUITE" "$root" $mirror
cp -n /etc/apt/apt.conf.d/* "$root/etc/apt/apt.conf.d" || true
cp /etc/hosts "$root/etc"
mkdir -p "$root/src" var/debian-cache
{ git ls-files; ls -d api/console/pages/app cmd/internal/cli/demo/pages/app var/npm var/demo-faces var/models/*.dat var/models/lib*; } |
  tar -cT - | tar -xC "$root/src"
bind() { mkdir -p "$root$2"; mount --bind "$1" "$root$2"; }
bind /dev /dev; bind "$(go env GOROOT)" /usr/local/go; bind "$(go env GOMODCACHE)" /root/go/pkg/mod
bind var/debian-cache /root/.cache/go-build
mount -t proc none "$root/proc"
exec chroot "$root" env -i HOME=/root PATH=/usr/local/go/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin GOPROXY=off bash -c "$INSIDE"`

// insideRoot uses make's compiler and flags throughout, so that the C++ is compiled once.
const insideRoot = `set -eux
cd /src
eval "$(make env)"
make deps
make install DOWNLOAD=no
(cd /tmp && vigie demo --once >demo.log 2>&1 && grep 'A face is found' demo.log || { cat demo.log; false; })
export VIGIE_BINARY=/usr/local/bin/vigie VIGIE_SHIPPED=1 VIGIE_TEST_SIZE=large
go test ./cmd/vigie/e2e -tags e2e -v -run '^Test(LinkedLibraries|E2EEveryFormat|E2EGoFace)$'
make deb
dpkg-deb --field bin/*.deb Version Architecture Depends
apt-get install -y -qq --no-install-recommends ./bin/*.deb
/usr/bin/vigie version`

// TestDebian builds, installs and runs Vigie in a new root of each suite in $VIGIE_SUITES (make test-debian).
func TestDebian(t *testing.T) {
	if os.Getenv("VIGIE_SUITES") == "" {
		t.Skip("make test-debian runs this")
	}
	for suite := range strings.FieldsSeq(os.Getenv("VIGIE_SUITES")) {
		t.Run(suite, func(t *testing.T) {
			out := runOutside(t, repoRoot, "env", "SUITE="+suite, "INSIDE="+insideRoot,
				"unshare", "--mount", "--pid", "--fork", "--kill-child", "bash", "-c", newRoot, "bash", t.TempDir())
			if t.Log(out[max(0, len(out)-3000):]); strings.Count(out, "\n--- PASS") != 3 {
				t.Errorf("not all three tests ran:\n%s", out)
			}
		})
	}
}
