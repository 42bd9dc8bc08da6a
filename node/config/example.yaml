# Vigie: configuration of one node.
#
# An unknown key, a wrong value or a second document is an error that names the
# line, so a typing mistake can't go unnoticed. Relative paths are relative to
# this file's folder. What is written here is the default, except origin, which
# has none. Restart the node after a change: systemctl restart vigie
#
# What all nodes must agree on is stored in the cluster: see 'vigie settings show'. In this
# file, a key that is the cluster's only sets up a new cluster.

node:
  # What operators call this node. Shown in status and metrics; may change.
  name: vigie
  # The border post that this node serves. Its name goes into audit events and into the
  # leads that are sent from here. Empty: no post, or the edge post's name.
  post: ""
  # The purpose of searches at this post (border_check, second_line_check, investigation,
  # test) and their reason. The console fills both in for officers. Empty reason: a standard
  # text for a border check, with the post's name.
  purpose: border_check
  reason: ""
  # Folder for the registry, raft log, photos, audit log and indexes. Only gallery/,
  # gallery-second/, names/ and photo-copies/ may be deleted, while the node is stopped: the
  # node makes them again. Use a local disk that honours fsync.
  # Never share the folder between nodes. The service may write only into
  # /var/lib/vigie. Any other folder, even for key files, needs ReadWritePaths= in the unit
  # ('systemctl edit vigie').
  data_dir: /var/lib/vigie
  # Folder for the backups that this node makes while it leads; best on another disk. Empty:
  # /var/backups/vigie with the package, else DATA_DIR/backups.
  backup_dir: ""
  # Key that encrypts the data that all nodes share. Empty: DATA_DIR/keys/cluster.key. A
  # thief can read a stolen data disk, unless both key files are on another medium or a TPM
  # seals them.
  cluster_key_file: ""
  # Key that encrypts this node's own data. Empty: DATA_DIR/keys/node.key. If the key is
  # lost, this node's data cannot be read.
  node_key_file: ""
  # The secret that encrypts the key files. With credential:vigie-master, systemd gives the
  # secret to the service, and the keys cannot be read without it. This protects a stolen
  # disk only if a TPM keeps the secret. With none, the key files are decrypted. Empty: the
  # files stay as they are; they are encrypted if vigie-run made them.
  master_key: ""
  # How long a stopping node waits for running requests to finish.
  stop_grace: 20s
  # The furthest that a time source or an administrator can move the node's trusted time in
  # one step (9600h: 400 days). A wrong clock cannot expire entries beyond this limit.
  max_clock_jump: 9600h
  # If the clock says that the machine was off for longer than this, the clock is in doubt.
  # A smaller clock error after a power cut makes entries expire early by that much.
  max_downtime: 24h

# Who owns the entries written on this cluster. Fixed by `vigie init`: only this
# origin may ever change them.
origin:
  # ISO 3166-1 alpha-3, such as SEN.
  country: ""
  # The full name of the office.
  authority: ""

listen:
  # HTTPS for officers and machines. 127.0.0.1 means this machine only.
  api: 127.0.0.1:8443
  # TLS 1.3 for the other nodes, both sides authenticated.
  cluster: 127.0.0.1:8444
  # Plain HTTP for Prometheus; empty: none. Never open it to the outside.
  metrics: ""
  # TLS 1.3 for the nodes of partner countries, both sides authenticated; empty:
  # none. Open this port to them, and no other.
  partners: ""

advertise:
  # HOST:PORT under which others reach this node. Empty: the listen address.
  # Required if the node listens on all addresses (0.0.0.0).
  api: ""
  cluster: ""
  # Further host names and addresses for the API certificate.
  hosts: []

api:
  # Your organisation's own certificate chain and its key (PEM), so that tablets need no
  # private authority. Clients that ask for one of its host names get this certificate.
  # Other clients get the cluster's certificate. SIGHUP reloads both files.
  certificate_file: ""
  key_file: ""
  # IP addresses or ranges (10.42.0.0/16) of reverse proxies whose X-Forwarded-For header
  # names the client.
  trusted_proxies: []
  # true: /metrics needs an API key even from clients on this machine, because such a client
  # may be a proxy.
  metrics_need_key: true

# How people sign in.
sign_in:
  # For passkeys: the console's addresses, such as https://dakar.vigie.example:8443. Empty: this
  # node's addresses under advertise that are in the domain. If all nodes share one name, list it.
  origins: []
  # An identity provider (OpenID Connect) at which people may sign in too.
  provider:
    # Files with the client's secret, and with the authority of the provider's certificate (PEM).
    # On this machine they count in the place of client_secret and ca. A new cluster takes them in.
    client_secret_file: ""
    ca_file: ""
    # The console's address, to which people return after signing in. Register it at the
    # provider, followed by /v1/sessions/provider/return. Empty: this node's address under
    # advertise.
    console: ""

link:
  # lan, regional or satellite: sets the heartbeats and timeouts between nodes. If the
  # profile is too fast for the link, the leader changes often. If it is too slow, a failed
  # leader is replaced later.
  profile: lan
  # New addresses of the other nodes, such as {rosso-1: '10.1.0.2:8444'}. Needed only when
  # all nodes change address at once: a single node that moves tells the others. Remove the
  # addresses when the nodes have found each other.
  moved: {}

faces:
  # on, go-face or off. 'on' is the fastest. 'go-face' uses that library with the same
  # models, and is slower. 'off' needs no models: photos are refused with
  # face_engine_absent, and everything else works.
  engine: "on"
  # Folder of the dlib models. Empty: $VIGIE_MODELS, ./var/models,
  # /var/lib/vigie/models, ../share/vigie/models from the program,
  # /usr/share/vigie/models, in turn.
  models_dir: ""
  # Photos encoded at once; 0: one per core. Each takes about 10 MB,
  # and up to 160 MB more while it decodes a large photo.
  workers: 0
  # How many photos of one account may wait for a worker. Further ones get the
  # answer 503, unless they move up within 10 s.
  max_queue: 32
  # Largest photo file, in bytes, and largest decoded photo, in pixels. A photo
  # that takes more than 160 MB to decode is refused all the same.
  max_bytes: 31457280
  max_pixels: 110000000
  # true: an edge post stores a small encrypted copy of every listed photo, for comparisons
  # while its link is down. false: the post deletes the copies, so a thief cannot get them.
  post_copies: true
  # A second face encoder beside dlib: an ONNX model that a recipe describes. If the node
  # cannot run the configured encoder, it does not start.
  second:
    # A built-in recipe (see 'vigie models recipes') or a file NAME.json. Empty: dlib
    # alone. 'vigie init' and 'vigie join' write reid-0095 here if it is installed.
    recipe: ""
    # Folder of the recipe's model file ('vigie models add' puts it there).
    dir: ""
    # The ONNX Runtime's shared library, which the node loads and runs: only root
    # should be able to change it. Empty: libonnxruntime.so.1 in dir.
    library: ""
    # The SHA-256 that the library must have. Empty: the built-in digest for this platform.
    library_sha256: ""
    # The calibration file for both encoders together. Empty: the recipe's built-in
    # calibration, if any. 'vigie calibrate DIR --recipe RECIPE' makes such a file. The
    # setting applies until you run 'vigie calibration adopt'.
    calibration: ""

match:
  # File from `vigie population build`, with volunteers on whom new entries are tested.
  # `vigie entry impact` then counts false leads instead of estimating them. Empty: none.
  population: ""
  # The code that scans the faces: auto (the fastest that this CPU can run),
  # avx2 (also called avx512vnni), neon or portable. The answers are the same, bit for bit.
  kernel: auto
  # How many face searches may wait while all cores are busy. Further searches get the
  # answer 503, and must be sent again.
  max_waiting: 64
  # How many raft indexes `vigie audit replay` can go back. A withdrawn face stays in memory
  # for that long, but searches do not find it.
  history: 100000

log:
  # debug, info, warn or error. No level logs personal data.
  level: info
  # json or text.
  format: json
