# Vigie: configuration of one node.
#
# An unknown key, a wrong value or a second document is an error that names the
# line, so a typing mistake can't go unnoticed. Relative paths are relative to
# this file's folder. What is written here is the default, except origin, which
# has none. Restart the node after a change: systemctl restart vigie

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

# How people sign in. The same on all nodes.
sign_in:
  # For passkeys: the console's host name, or a domain that contains the host names of all
  # nodes, such as vigie.example for dakar.vigie.example and rosso.vigie.example. An IP
  # address does not work, and browsers must trust the certificate. If you change the
  # domain, everybody needs new passkeys. Empty: no passkeys.
  domain: ""
  # The console's addresses, such as https://dakar.vigie.example:8443. Empty: this node's
  # addresses under advertise that are in the domain. If all nodes share one name, list it.
  origins: []
  # Roles that need both a password and a passkey, such as [administrator]. They can sign in
  # only at the console; scripts use API keys. A role that one node lists needs both on all
  # nodes.
  both: []
  # An identity provider (OpenID Connect) at which people may sign in too.
  provider:
    # The provider's issuer URL, such as https://id.police.example/realms/vigie. Empty: no
    # provider.
    issuer: ""
    # The provider's name on the sign-in page: « Se connecter avec … ».
    name: ""
    # This cluster's client id at the provider, and the file with its secret, if any.
    client_id: ""
    client_secret_file: ""
    # The authority of the provider's certificate (PEM). Empty: the system's authorities.
    ca_file: ""
    # The console's address, to which people return after signing in. Register it at the
    # provider, followed by /v1/sessions/provider/return. Empty: this node's address under
    # advertise.
    console: ""
    # Scopes to request in addition to openid.
    scopes: [profile]
    # The claims of the ID token that identify a person. Use dots for nested claims.
    # Keycloak sends realm_access.roles only if its "realm roles" mapper has "Add to ID
    # token" on. The post and authority claims are optional.
    login_claim: preferred_username
    role_claim: roles
    post_claim: ""
    authority_claim: ""
    # Maps values of the role claim to roles, such as {vigie-officer: officer}. A person
    # with several roles gets the most powerful role. A person with no role is refused.
    roles: {}
    # Maps values of the authority claim to services, such as {douanes: Douanes}. "" means
    # the service that runs the cluster.
    authorities: {}
    # How long a person's passkeys, and the API keys that he made, work after his last sign-in
    # at the provider.
    trust: 168h
    # The roles of 'both' need two factors at the provider too. List the values of the claim
    # acr that mean two factors, unless the provider reports them in amr.
    two_factor_acr: []
  # A machine that is cut off does not know who was dismissed. Once its list is this old, nobody
  # can browse or export it there. The desk and the second line go on. At a member of the cluster,
  # only officers and supervisors can still sign in. 0s: nobody browses, or signs in at a member,
  # as soon as the link is down.
  offline: 72h
  # How long a session may go unused. 0s: no limit. API keys never end for being idle.
  idle: 30m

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
  # Share of searches for people who are NOT listed that may still raise a lead, from all
  # evidence together. Lower: fewer false leads, more missed persons.
  target_fpir: 0.01
  # Share of unlisted people who may be asked for a photo, their parents' names or their
  # place of birth, to tell them from a listed namesake: 0 to 0.5. The rarest names come
  # first. Lower: more entries cannot raise a lead ('vigie status' counts them).
  target_ask_rate: 0.1
  # Assumed share of travellers who are listed. Moves the bands of all leads,
  # not their order.
  base_rate: 0.0001
  # Searches a day at all posts together. `vigie entry impact` uses this number to estimate
  # an entry's false leads a day.
  travellers_per_day: 1000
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
  # true: keep searching while this node's audit log cannot be written (a full or broken
  # disk). The searches are recorded as soon as possible, and are lost if the node stops
  # first. This choice is recorded too. First ask the person responsible for the data.
  unrecorded: false

# How long old data is kept. Use the same values on all nodes. The units are h, d (days) and y (years).
retention:
  # An entry or a reported document is erased on all nodes this long after its end or its last
  # change, whichever is later, unless it has an open stop. 0s keeps it for ever.
  ended: 720h
  # How long logs, snapshots and the history of galleries may still contain an erased item.
  # Once these traces are deleted, earlier searches cannot be replayed.
  traces: 720h
  # How long this node keeps audit events: five years here, six months (4392h) at least.
  audit: 43800h

watch:
  # Limits for one account in 24 hours, at all members together: different entries seen,
  # searches made, and searches that show the same entry. Going over a limit raises an alarm:
  # see 'vigie incident list'.
  # 0 means no limit. Searches by an API key or from a manifest count only if they find
  # something, so an airport needs no higher limit.
  entries_per_day: 1000
  searches_per_day: 5000
  same_entry_per_day: 100
  # An account that goes this many times over a limit gets a browsing ban, until its count
  # for the last 24 hours falls again. It can still make border checks and work on its
  # queue. 0 means never. Administrators and API keys only raise the alarm, because a whole
  # post may depend on them.
  stop_at: 3
  # More wrong passwords than this for one account in 24 hours raise an alarm too. The
  # account is not locked.
  wrong_passwords_per_day: 30

log:
  # debug, info, warn or error. No level logs personal data.
  level: info
  # json or text.
  format: json
