package upkeep

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sys/cpu"

	"vigie/cluster/member/transport"
	"vigie/cmd/internal/cli"
	"vigie/index/face/kernel"
	"vigie/internal/hint"
	"vigie/matcher/face"
	"vigie/matcher/face/dlib"
	"vigie/matcher/face/onnx"
	"vigie/models"
	"vigie/node/config"
	"vigie/node/search"
	"vigie/watchlist"
)

// finding is the outcome of one check.
type finding struct {
	Check string `json:"check"`
	// Result is ok, warn or fail.
	Result string `json:"result"`
	Detail string `json:"detail"`
	// Do says what to do about the finding.
	Do string `json:"do,omitempty"`
}

// doctor runs the checks and collects their findings.
type doctor struct {
	env   *cli.Env
	found []finding
}

func (d *doctor) ok(check, format string, args ...any) {
	d.found = append(d.found, finding{check, "ok", fmt.Sprintf(format, args...), ""})
}

func (d *doctor) warn(check, do, format string, args ...any) {
	d.found = append(d.found, finding{check, "warn", fmt.Sprintf(format, args...), do})
}

func (d *doctor) fail(check, do, format string, args ...any) {
	d.found = append(d.found, finding{check, "fail", fmt.Sprintf(format, args...), do})
}

// DoctorCmd returns the command 'vigie doctor'.
func DoctorCmd(env *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "doctor", Short: "Check this machine: configuration, models, CPU, disk, clock, ports, keys, cluster", Args: cli.NoArgs,
		Long: `Each check says ok, warn or fail, and what to do. The command changes nothing, and you can
use it while the node runs. The exit code is 1 if a check failed.`,
		Example: "  vigie doctor --config /etc/vigie/vigie.yaml\n  vigie doctor --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			d := &doctor{env: env}
			d.run(cmd.Context())
			err := env.Emit(d.found, func(w io.Writer) {
				for _, f := range d.found {
					cli.Row(w, f.Result, f.Check, f.Detail)
					if f.Do != "" {
						cli.Row(w, "", "", "-> "+f.Do)
					}
				}
			})
			return cli.FailIf(slices.ContainsFunc(d.found, func(f finding) bool { return f.Result == "fail" }), err)
		},
	}
	env.AddConfigFlag(cmd)
	return env.WithLinkFlags(cmd)
}

func (d *doctor) run(ctx context.Context) {
	conf, err := d.env.LoadConfig()
	if err != nil {
		d.fail("config", hint.Of(err), "%v", err)
		def := config.Default()
		conf = &def
	} else {
		d.checkConfig(conf)
		d.checkDisk(conf)
		d.checkKeys(conf)
		d.checkContextFiles(ctx, conf)
		d.checkCertificate(conf)
		d.checkCAFile(conf)
		d.checkStartAtBoot(ctx, conf)
		d.checkBackup(conf)
		d.checkPorts(ctx, conf)
		d.checkPopulation(conf)
	}
	d.checkCPU()
	d.checkKernel(conf.Match.Kernel)
	d.checkModels(conf)
	d.checkSecond(conf)
	d.checkDecoder(conf)
	d.checkSwap()
	d.checkClock()
	d.checkCluster(ctx, conf)
}

// checkConfig warns if other users may change the file, which names the keys and ports.
func (d *doctor) checkConfig(c *config.Config) {
	if warning := watchlist.WarnOfRetention(c.Retention.Ended.Std()).English; warning != "" {
		d.warn("retention", "correct the file, and the cluster with 'vigie settings set'", "%s", warning)
	}
	st, err := os.Stat(c.Path())
	if err == nil && st.Mode().Perm()&0o022 != 0 {
		d.warn("config", "chmod go-w "+c.Path(), "%s can be changed by other users", c.Path())
		return
	}
	d.ok("config", "%s", c.Path())
}

// The free disk space, in bytes, below which the check warns or fails.
const (
	freeWarn = 2 << 30
	freeFail = 256 << 20
)

func (d *doctor) checkDisk(c *config.Config) {
	dir := c.Node.DataDir
	st, err := os.Stat(dir)
	switch {
	case err != nil:
		d.fail("data", "run 'vigie init' or 'vigie join'; or correct node.data_dir", "%v", err)
		return
	case !st.IsDir():
		d.fail("data", "correct node.data_dir", "%s is not a folder", dir)
		return
	case st.Mode().Perm()&0o077 != 0:
		d.warn("data", "chmod 700 "+dir, "%s can be entered by other users", dir)
	default:
		d.ok("data", "%s", dir)
	}
	probe := filepath.Join(dir, ".doctor")
	if err := os.WriteFile(probe, []byte("x"), 0o600); err != nil {
		d.fail("data", "give the folder to the user that runs vigie", "can't write into it: %v", err)
	} else {
		os.Remove(probe)
	}
	free, err := freeSpace(dir)
	switch {
	case err != nil:
		d.warn("disk", "", "free space is unknown: %v", err)
	case free < freeFail:
		d.fail("disk", "make room; writes stop when the disk is full", "%d MiB free", free>>20)
	case free < freeWarn:
		d.warn("disk", "make room", "%d MiB free", free>>20)
	default:
		d.ok("disk", "%d MiB free", free>>20)
	}
}

// checkPorts finds out whether the addresses are free or already served.
func (d *doctor) checkPorts(ctx context.Context, c *config.Config) {
	if host := c.Listen.FindMissing(); host != "" {
		d.fail("ports", "", "%s", transport.AdviseOnAddress(host, c.Path()).English)
		return
	}
	for _, a := range []struct{ name, addr string }{{"listen.api", c.Listen.API}, {"listen.cluster", c.Listen.Cluster}} {
		l, err := net.Listen("tcp", a.addr)
		if err == nil {
			l.Close()
			d.ok("ports", "%s %s is free: the node does not run", a.name, a.addr)
			continue
		}
		conn, derr := (&net.Dialer{Timeout: 2 * time.Second}).DialContext(ctx, "tcp", a.addr)
		if derr != nil {
			d.fail("ports", "correct "+a.name+"; is it an address of this machine?", "%v", err)
			continue
		}
		conn.Close()
		d.ok("ports", "%s %s is served", a.name, a.addr)
	}
}

func (d *doctor) checkCPU() {
	cores := runtime.GOMAXPROCS(0)
	if runtime.GOARCH == "amd64" && !(cpu.X86.HasAVX2 && cpu.X86.HasFMA) {
		d.warn("cpu", "a machine with AVX2 and FMA answers photos faster", "no AVX2 and FMA; %d cores may be used", cores)
		return
	}
	d.ok("cpu", "vector instructions are there; %d cores may be used", cores)
}

// checkModels verifies and loads the model files, compares the fast path with go-face, and times one forward pass. The
// last check keeps the name "blas", which scripts may look for.
func (d *doctor) checkModels(c *config.Config) {
	if c.Faces.Engine == "off" {
		d.warn("faces", "set faces.engine to \"on\" to match photos", "the face engine is turned off")
		return
	}
	if !dlib.Available() {
		d.fail("faces", "build with cgo: `make build`; or set faces.engine to \"off\"", "this vigie was built without the face engine")
		return
	}
	dir, err := models.FindDir(c.Faces.ModelsDir)
	if err != nil {
		d.fail("models", "run `make models`", "%v", err)
		return
	}
	if bad := models.Verify(dir); len(bad) > 0 {
		for _, b := range bad {
			d.fail("models", "run `make models`", "%s", b.Detail)
		}
		return
	}
	d.ok("models", "%d files in %s", len(models.Manifest()), dir)
	e, err := face.NewEngine(face.Options{ModelDir: dir, Workers: 1, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		d.fail("faces", "see the text; `make models` and `make deps` install what is needed", "%v", err)
		return
	}
	defer e.Close()
	if err := dlib.CheckReference(dir); err != nil {
		d.fail("go-face", "set faces.engine to \"go-face\", and build Vigie again on this machine", "%v", err)
	} else {
		d.ok("go-face", "the fast path gives go-face's landmarks and encoding of a drawn face; faces.engine is %s", c.Faces.Engine)
	}
	forward, warning := e.SelfTest()
	if warning != "" {
		d.warn("blas", "see the text; photos are still matched, but slowly", "%s", warning)
		return
	}
	d.ok("blas", "one face takes %d ms", forward.Milliseconds())
}

// checkDecoder tries whether the process that reads photos can be confined.
func (d *doctor) checkDecoder(c *config.Config) {
	if c.Faces.Engine == "off" || !dlib.Available() {
		return
	}
	if err := search.CheckConfinement(); err != nil {
		d.warn("decoder", search.ConfinementHint,
			"NOT CONFINED: the node does not start, or a photo that takes the decoder over could reach the list (%v)", err)
		return
	}
	d.ok("decoder", "photos are read by a process that can open no file and no connection")
}

// checkSwap warns if memory, which holds photos, templates and keys, may be swapped to a disk.
func (d *doctor) checkSwap() {
	const do = "switch it off (swapoff -a, /etc/fstab), or encrypt it; the package's unit keeps the node out of it"
	b, err := os.ReadFile("/proc/swaps")
	if err != nil {
		return // This is not Linux.
	}
	if areas := strings.Split(strings.TrimSpace(string(b)), "\n")[1:]; len(areas) > 0 {
		d.warn("swap", do, "memory may be written to %s", strings.Fields(areas[0])[0])
		return
	}
	d.ok("swap", "none")
}

func (d *doctor) checkClock() {
	now := time.Now()
	synced, err := clockSynced()
	switch {
	case now.Year() < 2026:
		d.fail("clock", "set the clock: end dates of entries are compared with it", "the clock says %s", cli.FormatTime(now))
	case err != nil:
		d.warn("clock", "", "can't tell whether it is synchronised: %v", err)
	case !synced:
		d.warn("clock", "run an NTP client (systemd-timesyncd, chrony)", "%s, not synchronised", cli.FormatTime(now))
	default:
		d.ok("clock", "%s, synchronised", cli.FormatTime(now))
	}
}

// checkKernel reports which kernel searches faces on this CPU.
func (d *doctor) checkKernel(name string) {
	k, err := search.Kernel(name)
	switch best := kernel.Best().Name(); {
	case err != nil:
		d.fail("kernel", "set match.kernel to \"auto\"", "%v", err)
	case k.Name() != best:
		d.warn("kernel", "set match.kernel to \"auto\", unless the slower one is wanted", "faces are searched with %s, this CPU can run %s",
			k.Name(), best)
	case best == "portable":
		d.warn("kernel", "a machine with AVX2 searches several times faster",
			"faces are searched with portable, the only one that this CPU can run")
	default:
		d.ok("kernel", "faces are searched with %s; this CPU can run %s", best, search.KernelNames())
	}
}

// checkPopulation opens the configured population file.
func (d *doctor) checkPopulation(c *config.Config) {
	if c.Match.Population == "" {
		return
	}
	key, err := config.LoadClusterKey(c)
	if err != nil {
		return // checkKeys reports this.
	}
	held, err := search.OpenPopulation(c.Match.Population, key)
	if err != nil {
		d.fail("population", "build it again with 'vigie population build', or empty match.population", "%v", err)
		return
	}
	about := held.About()
	if want := templateModel(c.Faces.Second); about.Model != want && !watchlist.ModelHasPart(about.Model, want) {
		d.warn("population", "build it again from the photos, with --recipe where faces.second is on",
			"no entry is replayed against it: its templates are of %s, the node compares %s", about.Model, want)
		return
	}
	d.ok("population", "%d persons in %d groups, made %s, for %s",
		held.Persons(), len(about.Groups), cli.FormatMillis(about.CreatedAt), about.Model)
}

// templateModel returns the model of the node's templates. It falls back to dlib's if the second encoder's recipe
// can't be read, which checkSecond reports.
func templateModel(second config.Second) string {
	if second.On() {
		if r, err := models.OpenRecipe(second.Recipe); err == nil {
			return r.CompositeModel()
		}
	}
	return models.DlibModel
}

// recommendSecond tells a node that compares faces by dlib alone how to get the recommended second encoder.
func (d *doctor) recommendSecond(check string, c config.Faces) {
	if c.Engine == "off" || !onnx.Available() {
		return
	}
	const name, alone = models.RecommendedRecipe, "faces are compared by dlib alone, which misses about twice as many listed persons"
	dir, err := search.FindRecommended(c.ModelsDir)
	if err != nil {
		d.warn(check, fmt.Sprintf("%v; then run 'vigie doctor' again", err), "%s as with %s, which is not ready to run", alone, name)
		return
	}
	d.warn(check, fmt.Sprintf("set faces.second.recipe to %q and faces.second.dir to %q, and restart the node", name, dir),
		"%s as with %s, which is installed", alone, name)
}

// checkSecond loads and tests the second encoder as a starting node would, and reports the licence of its weights.
func (d *doctor) checkSecond(c *config.Config) {
	const check = "second"
	if !c.Faces.Second.On() {
		d.recommendSecond(check, c.Faces)
		return
	}
	const fix = "mend it, or set faces.second.recipe to \"\" to run with dlib alone"
	if !onnx.Available() {
		d.fail(check, "build with cgo: `make build`; or set faces.second.recipe to \"\"", "%v", onnx.ErrAbsent)
		return
	}
	s, err := search.LoadSecond(c.Faces.Second)
	if err != nil {
		d.fail(check, cmp.Or(hint.Of(err), fix), "%v", err)
		return
	}
	dir, err := models.FindDir(c.Faces.ModelsDir)
	if err != nil {
		d.warn(check, "run `make models`", "not tested without the first encoder's models")
		return
	}
	e, err := face.NewEngine(face.Options{ModelDir: dir, Workers: 1, Second: &s.Options, HOG: c.Faces.Engine == "go-face"})
	if err != nil {
		d.fail(check, fix, "%v", err)
		return
	}
	defer e.Close()
	forward, err := e.SecondTest()
	if err != nil {
		d.fail(check, fix, "%v", err)
		return
	}
	f := s.Recipe.File
	d.ok(check, "%s: one face takes %d ms; configured calibration %s; licence: %s",
		s.Recipe.ID, forward.Milliseconds(), s.Calibration.Version(), f.Licence)
	if e.Detector() == models.DetectorName {
		d.ok("detector", "%s; licence: %s", e.Detector(), models.Detector().Licence)
	} else if c.Faces.Engine != "go-face" {
		d.warn("detector", fmt.Sprintf("run 'vigie models add %s --to %s', and restart the node", models.DetectorName, c.Faces.Second.Dir),
			"faces are found by dlib's detector, which misses most covered ones")
	}
	for _, path := range []string{s.Options.Library, filepath.Dir(s.Options.Library), s.Options.Model} {
		if st, err := os.Stat(path); err == nil && st.Mode().Perm()&0o022 != 0 {
			d.warn(check, "chmod go-w "+path, "%s can be changed by other users, who could keep the node from starting", path)
		}
	}
	if s.Recipe.Use == models.UseEvaluation {
		d.warn(check, "use a model whose terms and training data are known: 'vigie models recipes'", "%s", search.EvaluationOnly)
	}
}
