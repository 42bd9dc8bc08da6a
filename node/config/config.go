package config

import (
	"cmp"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

// Config is the whole file. The zero value is not usable: begin with Default.
type Config struct {
	Node      Node      `yaml:"node"`
	Origin    Origin    `yaml:"origin"`
	Listen    Listen    `yaml:"listen"`
	Advertise Advertise `yaml:"advertise"`
	API       API       `yaml:"api"`
	Link      Link      `yaml:"link"`
	Faces     Faces     `yaml:"faces"`
	Log       Log       `yaml:"log"`
	// Settings sets up a new cluster. A running node goes by what Apply makes of it.
	Settings `yaml:",inline"`

	path string
	// stated has the cluster's settings that the file names, by key, and origins the addresses of the console in any domain.
	stated  map[string]string
	origins []string
}

// Node says who this node is and where it keeps its data.
type Node struct {
	// Name is what operators call the node, such as "dakar-1"; default "vigie".
	// It is shown in status and metrics; the node's identity is a UUID of its
	// own, so the name may change.
	Name string `yaml:"name"`
	// Post is the border post that this node serves, or "" (the default) for none. It is recorded with the searches of
	// accounts that have no post of their own.
	Post string `yaml:"post"`
	// Purpose and Reason are the defaults that the console fills in for searches; an officer may type another reason. They
	// default to border_check and to a standard text with the post's name.
	Purpose string `yaml:"purpose"`
	Reason  string `yaml:"reason"`
	// DataDir holds the registry, the raft log, the photos, the audit log and the gallery's files; default /var/lib/vigie.
	// Only the gallery's files may be deleted, while the node is stopped. Losing the folder loses only this node's copy;
	// moving it while the node runs corrupts it.
	DataDir string `yaml:"data_dir"`
	// BackupDir holds the backups that this node makes; see FindBackupDir for the default.
	BackupDir string `yaml:"backup_dir"`
	// ClusterKeyFile seals what all nodes share; default DATA_DIR/keys/cluster.key.
	// A stolen data disk yields nothing only if both key files lie on another medium, or a TPM seals them.
	ClusterKeyFile string `yaml:"cluster_key_file"`
	// NodeKeyFile seals what this node stores; default DATA_DIR/keys/node.key. If the key is lost, so is this node's data,
	// and the node must join again.
	NodeKeyFile string `yaml:"node_key_file"`
	// MasterKey seals the key files. credential:NAME is a secret that systemd gives to the service; it protects a stolen disk
	// only if a TPM keeps it. none removes the seal. The default "" leaves the files as they are.
	MasterKey string `yaml:"master_key"`
	// StopGrace is how long a stopping node waits for requests in flight,
	// default 20s, at most 10m.
	StopGrace Duration `yaml:"stop_grace"`
	// MaxClockJump is the most that a witness or an administrator can move the node's
	// trusted time at once, default 9600h (400 days), at least 1h.
	MaxClockJump Duration `yaml:"max_clock_jump"`
	// MaxDowntime is how long the machine may have been off, by its clock alone, before
	// that clock is in doubt, default 24h, at least 10m.
	MaxDowntime Duration `yaml:"max_downtime"`
}

// Origin is the authority that owns the entries written on this cluster. It has
// no default: `vigie init` asks for it and it can't change afterwards.
type Origin struct {
	// Country is an ISO 3166-1 alpha-3 code, such as SEN.
	Country string `yaml:"country"`
	// Authority is the office in full, such as "Direction nationale".
	Authority string `yaml:"authority"`
}

// Owner returns the origin as the replicated state holds it.
func (o Origin) Owner() watchlist.Origin {
	return watchlist.Origin{Country: watchlist.Country(o.Country), Authority: o.Authority}
}

// Listen says on which addresses the node accepts connections.
type Listen struct {
	// API is the HTTPS address for officers and machines, default
	// 127.0.0.1:8443: this machine only, until you open it.
	API string `yaml:"api"`
	// Cluster is the address for the other nodes (TLS 1.3, both sides
	// authenticated), default 127.0.0.1:8444.
	Cluster string `yaml:"cluster"`
	// Metrics is a plain HTTP address for Prometheus, "" (the default) for
	// none: /metrics on the API then needs an account that may read it.
	Metrics string `yaml:"metrics"`
	// Partners is the address for nodes of partner countries (TLS 1.3, both sides
	// authenticated by the keys on their cards), "" (the default) for none: partners
	// then get files, or ask another node.
	Partners string `yaml:"partners"`
}

// FindMissing returns the first IP address among these that this machine does not have, or "".
func (l Listen) FindMissing() string {
	return transport.FindMissingAddress(l.API, l.Cluster, l.Partners, l.Metrics)
}

// IsBeyondLoopback reports whether other machines can reach the node, which is then taken to be for real use.
func (l Listen) IsBeyondLoopback() bool {
	return slices.ContainsFunc([]string{l.API, l.Cluster, l.Partners}, func(hostPort string) bool {
		host, _, _ := net.SplitHostPort(hostPort)
		return hostPort != "" && host != "localhost" && !net.ParseIP(host).IsLoopback()
	})
}

// Advertise says under which addresses others reach this node.
type Advertise struct {
	// API is host:port; default the listen address. It must be set when
	// listen.api is on all addresses.
	API string `yaml:"api"`
	// Cluster is host:port; default the listen address, as above.
	Cluster string `yaml:"cluster"`
	// Hosts are further host names and addresses for the API certificate, such
	// as "vigie.dakar.example"; default none. localhost is always in it.
	Hosts []string `yaml:"hosts"`
}

// API fits the HTTPS interface into an organisation's network.
type API struct {
	// CertificateFile and KeyFile hold the organisation's own certificate chain and its key as PEM; default none. The node
	// shows that certificate to clients that ask for one of its host names, and reads both files again on SIGHUP.
	CertificateFile string `yaml:"certificate_file"`
	KeyFile         string `yaml:"key_file"`
	// TrustedProxies are the IP addresses or ranges of reverse proxies whose X-Forwarded-For header names the client; default none.
	TrustedProxies []string `yaml:"trusted_proxies"`
	// MetricsNeedKey makes /metrics ask clients on this machine for a key too, since a proxy may stand in for them; default true.
	MetricsNeedKey bool `yaml:"metrics_need_key"`
}

// Link tunes heartbeats and transfers to the network between nodes.
type Link struct {
	// Profile is lan (default), regional or satellite. A profile too fast for
	// the link makes elections flap; one too slow makes failover take longer.
	Profile string `yaml:"profile"`
	// Moved maps node names, as in 'vigie cluster members', to new HOST:PORT addresses; default none. It is needed only
	// when all nodes move at once, because a single node announces its new address itself.
	Moved map[string]string `yaml:"moved"`
}

// Faces tunes the face engine.
type Faces struct {
	// Engine is on (the fast path, default), go-face or off. Off needs no models; photos are then refused with
	// face_engine_absent, while templates, names and documents match as before.
	Engine string `yaml:"engine"`
	// ModelsDir holds the three dlib files; default "": $VIGIE_MODELS,
	// ./var/models, /var/lib/vigie/models, ../share/vigie/models from the program, /usr/share/vigie/models, in turn.
	ModelsDir string `yaml:"models_dir"`
	// Workers is the number of photos encoded at once, 0 (default) for one per
	// core, at most 64. Each takes about 10 MB.
	Workers int `yaml:"workers"`
	// MaxQueue is how many photos of one account may wait for a worker, default 32, 1 to 10000. Further ones get 503 with
	// Retry-After unless they move up within 10 s.
	MaxQueue int `yaml:"max_queue"`
	// MaxBytes caps one photo file, default 31457280 (30 MiB), 64 KiB to 64
	// MiB.
	MaxBytes int64 `yaml:"max_bytes"`
	// MaxPixels caps one photo's decoded size, default 110000000, 1 to 200
	// million. A photo whose decoding would take more than 160 MB is refused
	// below this limit too.
	MaxPixels int `yaml:"max_pixels"`
	// PostCopies has an edge post hold small copies of all listed photos, default true. With false it deletes them when it starts.
	PostCopies bool `yaml:"post_copies"`
	// Second adds a second face encoder; off by default.
	Second Second `yaml:"second"`
}

// Log sets what goes to standard error. Names, document numbers, photos and
// templates are never logged, at any level.
type Log struct {
	// Level is debug, info (default), warn or error.
	Level string `yaml:"level"`
	// Format is json (default) or text.
	Format string `yaml:"format"`
}

// Default returns the documented defaults. Origin is empty and must be filled in.
func Default() Config {
	c := Config{
		Node: Node{
			Name: "vigie", Purpose: "border_check", DataDir: "/var/lib/vigie", StopGrace: Duration(20 * time.Second),
			MaxClockJump: Duration(9600 * time.Hour),
			MaxDowntime:  Duration(24 * time.Hour),
		},
		Listen:   Listen{API: "127.0.0.1:8443", Cluster: "127.0.0.1:8444"},
		API:      API{MetricsNeedKey: true},
		Link:     Link{Profile: "lan"},
		Faces:    Faces{Engine: "on", MaxQueue: 32, MaxBytes: 30 << 20, MaxPixels: 110_000_000, PostCopies: true},
		Log:      Log{Level: "info", Format: "json"},
		Settings: Settings{Match: Match{Kernel: "auto", MaxWaiting: 64, History: 100_000}},
		stated:   map[string]string{},
	}
	for _, r := range Rows {
		_ = r.Parse(&c.Settings, r.Default) // A test reads each default.
	}
	return c
}

// Path returns the absolute path of the file that Load read.
func (c *Config) Path() string { return c.path }

// resolve fills the defaults that follow from other fields, and makes relative
// paths relative to the folder of the file.
func (c *Config) resolve() {
	dir := filepath.Dir(c.path)
	abs := func(p string) string {
		if p == "" || filepath.IsAbs(p) {
			return p
		}
		return filepath.Join(dir, p)
	}
	c.Node.DataDir, c.Node.BackupDir = abs(c.Node.DataDir), abs(c.Node.BackupDir)
	if c.Node.ClusterKeyFile == "" {
		c.Node.ClusterKeyFile = filepath.Join(c.Node.DataDir, "keys", "cluster.key")
	}
	if c.Node.NodeKeyFile == "" {
		c.Node.NodeKeyFile = filepath.Join(c.Node.DataDir, "keys", "node.key")
	}
	c.Node.ClusterKeyFile = abs(c.Node.ClusterKeyFile)
	c.Node.NodeKeyFile = abs(c.Node.NodeKeyFile)
	c.API.CertificateFile = abs(c.API.CertificateFile)
	c.API.KeyFile = abs(c.API.KeyFile)
	c.Faces.ModelsDir = abs(c.Faces.ModelsDir)
	c.Match.Population = abs(c.Match.Population)
	c.Faces.Second.resolve(abs)
	c.Advertise.API = cmp.Or(c.Advertise.API, c.Listen.API)
	c.Advertise.Cluster = cmp.Or(c.Advertise.Cluster, c.Listen.Cluster)
	c.SignIn.Provider.SecretFile, c.SignIn.Provider.CAFile = abs(c.SignIn.Provider.SecretFile), abs(c.SignIn.Provider.CAFile)
	if c.origins = c.SignIn.Origins; len(c.origins) == 0 {
		c.origins = listOrigins(&c.Advertise)
	}
}

// Duration is a time.Duration written as "20s", "1h30m", "30d" or "5y"; a bare number is
// refused, since its unit would be a guess.
type Duration time.Duration

// UnmarshalYAML implements yaml.Unmarshaler; the error carries the line.
func (d *Duration) UnmarshalYAML(n *yaml.Node) error {
	v, err := watchlist.ParsePeriod(n.Value)
	if err != nil {
		problem := fmt.Sprintf("line %d: a duration has a number and a unit, such as 20s or 1h30m, or 30d or 5y", n.Line)
		return &yaml.TypeError{Errors: []string{problem}}
	}
	*d = Duration(v)
	return nil
}

// MarshalText implements encoding.TextMarshaler.
func (d Duration) MarshalText() ([]byte, error) { return []byte(time.Duration(d).String()), nil }

// Std returns d as a time.Duration.
func (d Duration) Std() time.Duration { return time.Duration(d) }

// Second is an optional second face encoder, an ONNX model that a recipe
// describes. A node that is asked for one and can't run it does not start.
type Second struct {
	// Recipe is the name of a built-in recipe or a file NAME.json; "" (the default)
	// for dlib alone. 'vigie models recipes' lists the built-in ones.
	Recipe string `yaml:"recipe"`
	// Dir holds the recipe's model file ('vigie models add'); it has no default.
	Dir string `yaml:"dir"`
	// Library is the ONNX Runtime's shared library, which the node loads and runs;
	// default DIR/libonnxruntime.so.1.
	Library string `yaml:"library"`
	// LibrarySHA256 is the digest that the library must have, 64 small hexadecimal
	// digits; default: that of the build that this project has measured with on this
	// platform.
	LibrarySHA256 string `yaml:"library_sha256"`
	// Calibration is the calibration file for both encoders together. It applies until the cluster decides on a
	// calibration (ADR 0010). The default is the recipe's built-in calibration, which not every recipe has.
	Calibration string `yaml:"calibration"`
}

// HasWeakEncoderAlone reports whether faces are searched, and by dlib alone.
func (f *Faces) HasWeakEncoderAlone() bool { return f.Engine != "off" && !f.Second.On() }

// On reports whether a second encoder is configured.
func (s Second) On() bool { return s.Recipe != "" }

func (s *Second) resolve(abs func(string) string) {
	if strings.HasSuffix(s.Recipe, ".json") {
		s.Recipe = abs(s.Recipe)
	}
	s.Dir, s.Library, s.Calibration = abs(s.Dir), abs(s.Library), abs(s.Calibration)
	if s.Library == "" && s.Dir != "" {
		s.Library = filepath.Join(s.Dir, "libonnxruntime.so.1")
	}
}
