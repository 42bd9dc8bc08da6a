package node

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sys/cpu"

	"vigie/api/client"
	"vigie/cluster/seal"
	"vigie/index/face/kernel"
	"vigie/internal/cli"
	"vigie/internal/config"
	"vigie/internal/engine"
	"vigie/matcher/face"
	"vigie/matcher/face/dlib"
	"vigie/models"
	"vigie/watchlist"
)

// finding is the outcome of one check.
type finding struct {
	Check string `json:"check"`
	// Result is ok, warn or fail.
	Result string `json:"result"`
	Detail string `json:"detail"`
	// Do says what to do about it.
	Do string `json:"do,omitempty"`
}

// doctor collects findings.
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
		Long:    "Each check says ok, warn or fail, and what to do. It changes nothing, and may run\nbeside a running node. Exit code 1 when a check failed.",
		Example: "  vigie doctor --config /etc/vigie/vigie.yaml\n  vigie doctor --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			d := &doctor{env: env}
			d.run(cmd.Context())
			failed := false
			for _, f := range d.found {
				failed = failed || f.Result == "fail"
			}
			if err := env.Emit(d.found, func(w io.Writer) {
				for _, f := range d.found {
					cli.Row(w, f.Result, f.Check, f.Detail)
					if f.Do != "" {
						cli.Row(w, "", "", "-> "+f.Do)
					}
				}
			}); err != nil {
				return err
			}
			if failed {
				return cli.ErrSilent
			}
			return nil
		},
	}
	env.AddConfigFlag(cmd)
	env.AddLinkFlags(cmd)
	return cmd
}

func (d *doctor) run(ctx context.Context) {
	conf, err := d.env.LoadConfig()
	if err != nil {
		d.fail("config", "mend it, or begin with 'vigie init' or 'vigie join'", "%v", err)
		def := config.Default()
		conf = &def
	} else {
		d.checkConfig(conf)
		d.checkDisk(conf)
		d.checkKeys(conf)
		d.checkPorts(ctx, conf)
		d.checkPopulation(conf)
	}
	d.checkCPU()
	d.checkKernel(conf.Match.Kernel)
	d.checkModels(conf)
	d.checkSecond(conf)
	d.checkSwap()
	d.checkClock()
	d.checkCluster(ctx, conf)
}

// checkConfig warns of a file that others may change: it names keys and ports.
func (d *doctor) checkConfig(c *config.Config) {
	st, err := os.Stat(c.Path())
	if err == nil && st.Mode().Perm()&0o022 != 0 {
		d.warn("config", "chmod go-w "+c.Path(), "%s can be changed by other users", c.Path())
		return
	}
	d.ok("config", "%s", c.Path())
}

// freeWarn and freeFail are the free disk space below which doctor complains.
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

func (d *doctor) checkKeys(c *config.Config) {
	for _, path := range []string{c.Node.ClusterKeyFile, c.Node.NodeKeyFile} {
		st, err := os.Stat(path)
		switch {
		case err != nil:
			d.fail("keys", "restore it from where you keep a copy; without it the data can't be read", "%v", err)
		case st.Mode().Perm()&0o077 != 0:
			d.fail("keys", "chmod 600 "+path, "%s can be read by other users", path)
		default:
			by := ""
			if source, err := seal.Source(path); err == nil && source != seal.Bare {
				by = ", sealed with " + source
			}
			d.ok("keys", "%s%s", path, by)
		}
	}
}

// checkPorts finds out whether the addresses are free or already served.
func (d *doctor) checkPorts(ctx context.Context, c *config.Config) {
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
	switch {
	case !cpu.X86.HasAVX && !cpu.ARM64.HasASIMD:
		d.warn("cpu", "a machine with AVX (x86-64) or NEON (arm64) is several times faster", "no vector instructions that the face engine and the gallery use")
	case cpu.X86.HasAVX && !(cpu.X86.HasAVX2 && cpu.X86.HasFMA):
		d.warn("cpu", "a machine with AVX2 and FMA is about twice as fast", "AVX without AVX2 and FMA")
	default:
		d.ok("cpu", "vector instructions are there")
	}
}

// checkModels verifies the files, loads them, and times one forward pass, which
// shows whether an optimised BLAS is in use.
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
	forward, warning := e.SelfTest()
	if warning != "" {
		d.warn("blas", "install OpenBLAS: apt-get install libopenblas0; then update-alternatives --config libblas.so.3", "%s", warning)
		return
	}
	d.ok("blas", "one face takes %d ms", forward.Milliseconds())
}

// checkSwap warns when memory may be written to a disk: photos, templates and keys are
// in it.
func (d *doctor) checkSwap() {
	const do = "switch it off (swapoff -a, /etc/fstab), or encrypt it; the package's unit keeps the node out of it"
	b, err := os.ReadFile("/proc/swaps")
	if err != nil {
		return // no Linux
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

// checkCalibration tells which nodes compare faces by another calibration than
// the one in force.
func (d *doctor) checkCalibration(ctx context.Context, c *client.Client) {
	cal, err := cli.Answer[client.Calibration](c.GetCalibration(ctx))
	switch {
	case err != nil:
		d.warn("calibration", "use an account that may read it", "not asked: %v", err)
		return
	case !cal.Recorded:
		d.warn("calibration", "record it: vigie calibration adopt --shipped --reason …", "no decision is recorded; every node takes what its release ships, here %s", cal.Used)
	case cal.State == "current":
		d.ok("calibration", "%s, in force since %s", cal.Used, decidedAt(cal.History, cal.Version))
	case cal.State == "changing":
		d.warn("calibration", "wait; 'vigie calibration show' tells how far it is", "the node still uses %s while it projects its gallery for %s", cal.Used, cal.Version)
	default:
		d.fail("calibration", "see the node's log; the file is on the nodes that were up when it was decided", "the node uses %s, in force is %s: %s", cal.Used, cal.Version, cal.State)
	}
	if s := cal.Second; s.Version != "" {
		switch {
		case !s.Recorded:
			d.warn("second", "record it: vigie calibration adopt FILE --reason …", "no decision is recorded on the calibration of both encoders; every node takes what its configuration names, here %s", s.Used)
		case s.State == "current":
			d.ok("second", "calibration of both encoders %s, in force since %s", s.Used, decidedAt(cal.History, s.Version))
		default:
			d.warn("second", "'vigie calibration show' and the node's log tell more", "the node compares scores of both encoders by %s, in force is %s: %s", s.Used, s.Version, s.State)
		}
	}
	for _, n := range cal.Nodes {
		if !n.Current && n.Calibration != "" && n.Calibration != cal.Used {
			d.warn("calibration", "'vigie calibration show' on that node tells why", "%s uses %s, in force is %s", n.Name, n.Calibration, cal.Version)
		}
	}
	if cal.Shipped != cal.Version && cal.Recorded {
		d.warn("calibration", "decide whether to adopt it: vigie calibration adopt --shipped --dry-run --reason …", "this release ships %s, in force is %s", cal.Shipped, cal.Version)
	}
}

// checkCluster asks a node, when it is known how, and tries every member's
// addresses from here.
func (d *doctor) checkCluster(ctx context.Context, conf *config.Config) {
	c, err := d.env.Dial()
	if err != nil {
		d.warn("cluster", "give --server and --ca, or run 'vigie login'", "not asked: %v", err)
		return
	}
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if err != nil {
		d.fail("cluster", "is a node running? systemctl status vigie", "%v", err)
		return
	}
	if st.Leader == "" {
		d.fail("cluster", cmp.Or(st.Quorum.Advice, "start more nodes: a majority of the voters must run"), "%s sees no leader", st.Node.Name)
	} else {
		d.ok("cluster", "%d nodes, term %d, %s", len(st.Members), st.Term, cli.StampLine(st.Stamp))
	}
	if st.Divergence != "" {
		d.fail("divergence", "see the text; 'vigie fsck --explain' tells what fsck finds", "%s", st.Divergence)
	} else {
		d.ok("divergence", "the nodes' states agree, as far as is known")
	}
	d.checkCalibration(ctx, c)
	d.checkDisks(st)
	d.checkLinks(ctx, conf.Link.Profile, conf.Advertise.Cluster, st.Members)
	for _, m := range st.Members {
		for _, addr := range []string{m.ClusterAddr, m.ApiAddr} {
			conn, err := (&net.Dialer{Timeout: 3 * time.Second}).DialContext(ctx, "tcp", addr)
			if err != nil {
				d.fail("reach", "is the node running, and is the port open between the machines?", "%s at %s: %v", m.Name, addr, err)
				continue
			}
			conn.Close()
			d.ok("reach", "%s at %s", m.Name, addr)
			if addr == m.ApiAddr {
				d.checkRetention(ctx, conf, &m)
			}
		}
	}
}

// decidedAt says since when a version is in force; history is the newest first.
func decidedAt(history []client.CalibrationDecision, version string) string {
	for _, d := range history {
		if d.Version == version {
			return cli.FormatTime(d.At)
		}
	}
	return ""
}

// checkKernel tells which code scans the faces here.
func (d *doctor) checkKernel(name string) {
	k, err := engine.Kernel(name)
	switch best := kernel.Best().Name(); {
	case err != nil:
		d.fail("kernel", "set match.kernel to \"auto\"", "%v", err)
	case k.Name() != best:
		d.warn("kernel", "set match.kernel to \"auto\", unless the slower one is wanted", "faces are searched with %s, this CPU can run %s", k.Name(), best)
	case best == "portable":
		d.warn("kernel", "a machine with AVX2 or AVX-512 VNNI searches several times faster", "faces are searched with portable, the only one that this CPU can run")
	default:
		d.ok("kernel", "faces are searched with %s; this CPU can run %s", best, engine.KernelNames())
	}
}

// checkPopulation opens the population that the node is to hold.
func (d *doctor) checkPopulation(c *config.Config) {
	if c.Match.Population == "" {
		return
	}
	key, err := config.LoadClusterKey(c)
	if err != nil {
		return // checkKeys says it
	}
	held, err := engine.OpenPopulation(c.Match.Population, key)
	if err != nil {
		d.fail("population", "build it again with 'vigie population build', or empty match.population", "%v", err)
		return
	}
	about := held.About()
	if want := templateModel(c.Faces.Second); about.Model != want && !watchlist.ModelHasPart(about.Model, want) {
		d.warn("population", "build it again from the photos, with --recipe where faces.second is on", "no entry is replayed against it: its templates are of %s, the node compares %s", about.Model, want)
		return
	}
	d.ok("population", "%d persons in %d groups, made %s, for %s", held.Persons(), len(about.Groups), cli.FormatMillis(about.CreatedAt), about.Model)
}

// templateModel is the model of the templates that a node makes; dlib's where the
// second encoder's recipe can't be read, which checkSecond says.
func templateModel(second config.Second) string {
	if second.On() {
		if r, err := models.OpenRecipe(second.Recipe); err == nil {
			return r.CompositeModel()
		}
	}
	return models.DlibModel
}
