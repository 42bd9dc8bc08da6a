# Vigie: configuration of one node.
#
# An unknown key, a wrong value or a second document is an error that names the
# line, so a typing mistake can't go unnoticed. Relative paths are relative to
# this file's folder. What is written here is the default, except origin, which
# has none. Restart the node after a change: systemctl restart vigie

node:
  # What operators call this node. Shown in status and metrics; may change.
  name: vigie
  # Border post that this node serves, written into audit events, and told to whoever gets
  # an alert from here. Empty: none, or the name of an edge post.
  post: ""
  # What searches at this post are for (border_check, second_line_check, investigation,
  # test) and why. The console fills it in for its officers. Empty reason: the words for
  # a border check, with the post's name.
  purpose: border_check
  reason: ""
  # Registry, raft log, photos, audit log, and gallery/, which alone can be deleted
  # while the node is stopped: it is made again. Keep it on a local disk that
  # honours fsync; never share it between nodes. As a service the node may write into
  # /var/lib/vigie alone; another folder, also of key files, needs ReadWritePaths= in
  # the unit ('systemctl edit vigie').
  data_dir: /var/lib/vigie
  # Key that seals what all nodes share. Empty: DATA_DIR/keys/cluster.key. A stolen data
  # disk yields nothing only if both key files lie on another medium, or a TPM seals them.
  cluster_key_file: ""
  # Key that seals what this node stores. Empty: DATA_DIR/keys/node.key. Without it
  # this node's data can't be read again.
  node_key_file: ""
  # What seals the key files. credential:vigie-master is a secret that systemd gives to
  # the service, and without which the keys can't be read again; it protects a stolen disk
  # only if a TPM keeps it. none takes the seal off. Empty: they stay as they are, which is
  # sealed if vigie-run made them, and otherwise bare.
  master_key: ""
  # How long a stopping node waits for requests in flight.
  stop_grace: 20s
  # The most that a witness or an administrator can move the node's trusted time at
  # once (9600h: 400 days). A wrong clock can't make entries expire beyond it.
  max_clock_jump: 9600h
  # How long the machine may have been off, by its clock alone, before that clock is
  # in doubt. A clock that is ahead by less after a power cut ends entries so much early.
  max_downtime: 24h

# Who owns the entries written on this cluster. Fixed by `vigie init`: only this
# origin may ever change them.
origin:
  # ISO 3166-1 alpha-3, such as SEN.
  country: ""
  # The office in full.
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
  # Needed as soon as listen is on all addresses (0.0.0.0).
  api: ""
  cluster: ""
  # Further host names and addresses for the API certificate.
  hosts: []

api:
  # Your organisation's own certificate chain and its key (PEM), so that tablets need no
  # private authority. Clients that ask for one of its host names get it, and all others
  # the cluster's. SIGHUP reads both files again.
  certificate_file: ""
  key_file: ""
  # IP addresses of reverse proxies whose X-Forwarded-For header names the client.
  trusted_proxies: []
  # /metrics asks clients on this machine for a key too, since a proxy may be one of them.
  # A file without this line leaves it off.
  metrics_need_key: true

# How people sign in. The same on all nodes.
sign_in:
  # Passkeys: the host name at which people open the console, or a domain that holds those
  # of all nodes, such as vigie.example for dakar.vigie.example and rosso.vigie.example.
  # Never an IP address, and browsers must trust the certificate. A passkey belongs to its
  # domain: after a change all have to be made anew. Empty: no passkeys.
  domain: ""
  # The console's addresses, such as https://dakar.vigie.example:8443. Empty: those of this
  # node that lie in the domain, by advertise. Behind one name for all nodes, list that.
  origins: []
  # Roles that need their password and a passkey, such as [administrator]. They sign in at
  # the console alone; scripts use API keys. What one node lists holds on all.
  both: []
  # An identity provider (OpenID Connect) at which people may sign in too.
  provider:
    # Its address as it names itself, such as https://id.police.example/realms/vigie.
    # Empty: none.
    issuer: ""
    # What people call it: « Se connecter avec … ».
    name: ""
    # What the provider calls this cluster, and the file with the secret; empty: none.
    client_id: ""
    client_secret_file: ""
    # The authority of the provider's certificate, PEM. Empty: those of the system.
    ca_file: ""
    # Where people come back to: the console's address, to be entered at the provider
    # followed by /v1/sessions/provider/return. Empty: this node's, by advertise.
    console: ""
    # Asked for beside openid.
    scopes: [profile]
    # The claims of the ID token that say who somebody is, with dots for one within
    # another. Keycloak's realm_access.roles is there only if its "realm roles" mapper
    # has "Add to ID token" on. Post and authority may be empty: none.
    login_claim: preferred_username
    role_claim: roles
    post_claim: ""
    authority_claim: ""
    # Which value of the role claim gives which role, such as {vigie-officer: officer}; of
    # several the one that may most. Whoever has none is refused.
    roles: {}
    # The same for the service that somebody works for, such as {douanes: Douanes}; "" is
    # the one that runs the cluster.
    authorities: {}
    # How long after the provider vouched for somebody their passkeys go on working.
    trust: 168h
    # The roles of 'both' need two factors at the provider too. List the values of the claim
    # acr that stand for two, unless the provider says so in amr.
    two_factor_acr: []
  # How old the list may be at a node that is cut off while people still sign in there, by
  # the accounts that it knows. 0s: nobody does until the link is back.
  offline: 72h
  # How long a session may go unused. 0s: no limit. API keys never end for being idle.
  idle: 30m

link:
  # lan, regional or satellite: heartbeats and timeouts of the links between
  # nodes. Too fast for the link: elections flap. Too slow: failover takes
  # longer.
  profile: lan
  # Where other nodes are reached, such as {rosso-1: '10.1.0.2:8444'}, for the
  # day when all nodes get other addresses at once. One that moves alone tells
  # the others by itself. Take it out again when they have found each other.
  moved: {}

faces:
  # on, go-face or off. On is the fast path; go-face has that library detect and
  # encode with the same models, more slowly. Off needs no models: photos are
  # refused with face_engine_absent, everything else works.
  engine: "on"
  # Folder of the dlib models. Empty: $VIGIE_MODELS, ./var/models,
  # /var/lib/vigie/models, ../share/vigie/models from the program,
  # /usr/share/vigie/models, in turn.
  models_dir: ""
  # Photos encoded at once; 0: one per core. Each takes about 150 MB,
  # and up to 160 MB more while it decodes a large photo.
  workers: 0
  # Photos that may wait for a worker; beyond it the answer is 503.
  max_queue: 32
  # Largest photo file, in bytes, and largest decoded photo, in pixels. A photo
  # that takes more than 160 MB to decode is refused all the same.
  max_bytes: 31457280
  max_pixels: 110000000
  # An edge post holds a small sealed copy of every listed photo, to compare with while
  # its link is down. With false it deletes them, and a thief of the machine gets none.
  post_copies: true
  # A second face encoder beside dlib: an ONNX model that a recipe describes. A node
  # that is asked for one and can't run it does not start.
  second:
    # A built-in recipe (see 'vigie models recipes') or a file NAME.json. Empty: dlib
    # alone. 'vigie init' and 'vigie join' write reid-0095 here if it is installed.
    recipe: ""
    # Folder of the recipe's model file ('vigie models add' puts it there).
    dir: ""
    # The ONNX Runtime's shared library, which the node loads and runs: only root
    # should be able to change it. Empty: libonnxruntime.so.1 in dir.
    library: ""
    # The SHA-256 that it must have. Empty: that of the build known for this
    # platform.
    library_sha256: ""
    # The calibration file of both encoders together. Empty: the recipe's built-in
    # one, if it has one; 'vigie calibrate DIR --recipe RECIPE' makes another. It
    # counts until the cluster decides on one ('vigie calibration adopt').
    calibration: ""

match:
  # Share of searches for people who are NOT listed that may still raise an alert, by
  # all evidence together. Lower: fewer false leads, more missed persons.
  target_fpir: 0.01
  # Share of them who may be asked for a photo, their parents' names or their place of
  # birth, to tell them from a listed namesake: 0 to 0.5, spent on the rarest names
  # first. Lower: more entries can't alert ('vigie status' counts them).
  target_ask_rate: 0.1
  # Assumed share of travellers who are listed. Moves the bands of all leads,
  # not their order.
  base_rate: 0.0001
  # Searches a day at all posts together: `vigie entry impact` states how many
  # strangers an entry is expected to be shown for at that traffic.
  travellers_per_day: 1000
  # File of `vigie population build`: people who agreed to be shown new entries, so
  # that `vigie entry impact` counts instead of estimating. Empty: none.
  population: ""
  # The code that scans the faces: auto (the fastest that this CPU can run),
  # avx2 (also called avx512vnni) or portable. The answers are the same, bit for bit.
  kernel: auto
  # Face searches that may wait while all cores search; beyond it the answer is
  # 503, to be sent again.
  max_waiting: 64
  # For how many raft indexes back `vigie audit replay` can look. A withdrawn
  # face stays in memory for so long, hidden from every match.
  history: 100000
  # true: go on searching while this node's audit log can't be written (a full or broken
  # disk). The searches are recorded as soon as it can be, and lost if the node dies before.
  # That you chose so is recorded too. Ask whoever answers for the data first.
  unrecorded: false

# How long what has ended is kept. The same on all nodes.
retention:
  # After its end date or its withdrawal a record is erased on all nodes. 0s keeps
  # it for ever.
  ended: 720h
  # For how long after that logs, snapshots and the history of galleries may hold
  # it. Searches of before can't be replayed then.
  traces: 720h
  # Events of this node's audit log, five years; six months (4392h) at least.
  audit: 43800h

watch:
  # An account that is shown more different entries within 24 hours, that searches more
  # often, or whose searches show one and the same entry more often, is noticed: 'vigie
  # incident list' says who. 0 is no limit. The travellers of a key or a manifest count as
  # searches only if something is found, so an airport needs no higher limit.
  entries_per_day: 1000
  searches_per_day: 5000
  same_entry_per_day: 100
  # How many times beyond one of these limits the account is stopped until the last 24
  # hours hold less: it can then only make border checks and work its queue. 0 is never.
  # Administrators and API keys, on which a whole post may hang, are noticed only.
  stop_at: 3
  # An account for which more wrong passwords than this are given within 24 hours is told of
  # in the same way. It is not shut.
  wrong_passwords_per_day: 30

log:
  # debug, info, warn or error. Personal data is logged at no level.
  level: info
  # json or text.
  format: json
