# Benchmarks, chaos and simulation. The Makefile includes this file; `make help-bench` lists its targets.
.PHONY: help-bench bench bench-core var/faces bench-encoder bench-faces bench-search bench-morphs bench-mrz
.PHONY: bench-demo
.PHONY: bench-lists bench-desk bench-backup bench-names bench-cluster bench-regional bench-security bench-load
.PHONY: chaos sim sim-short sim-bugs fuzz-search calibrate-faces calibrate-names soak bench-thin-link bench-cutouts bench-post bench-country

help-bench:
	@grep -hE '^[a-z0-9/-]+:.*##' benchmarks/bench.mk | sed -E 's/:.*## /\t/' | expand -t 18

bench: bench-core bench-faces bench-search bench-morphs bench-mrz bench-names bench-desk ## all benchmarks
bench: bench-backup bench-lists bench-width bench-cluster bench-regional bench-security

bench-core: build bench-encoder demo-faces ## benchmarks/out/core.json and docs/benchmarks/speed.md
	$(GO) run ./benchmarks/cmd/bench -binary bin/vigie -area core $(BENCH)

VIGIE_TESTDATA ?= ../shared/data
# need-data fails unless a folder is there.
need-data = @[ -d "$(1)" ] || { echo "$@ needs $(1): get it as CONTRIBUTING.md says (Test data), and set VIGIE_TESTDATA" >&2; exit 1; }
LAY_OUT_FACES = rm -rf var/faces && $(GO) run ./benchmarks/cmd/bench -area face-layout -faces var/faces "$(VIGIE_TESTDATA)/faces"
var/faces: ## VIGIE_TESTDATA's photos as var/faces/GROUP/PERSON/PHOTO, which `vigie evaluate faces` and `vigie calibrate` read
	$(call need-data,$(VIGIE_TESTDATA)/faces)
	$(LAY_OUT_FACES)

# The benchmarks of faces take the recommended models from VIGIE_TESTDATA if they are there, and never download them.
INTEL = $(VIGIE_TESTDATA)/models/reid-0095
bench-encoder: models
	@if [ -d "$(INTEL)" ]; then $(MAKE) --no-print-directory models-recommended FROM="$(INTEL)"; fi

BORDER = -faces var/faces -press "$(VIGIE_TESTDATA)/faces-wild/lfw"
bench-faces: bench-encoder var/faces ## error rates on VIGIE_TESTDATA's photos: per group, in press photos and in poor conditions
	$(call need-data,$(VIGIE_TESTDATA)/faces-wild/lfw)
	$(GO) run ./benchmarks/cmd/bench -area faces -faces var/faces $(BENCH)
	$(GO) run ./benchmarks/cmd/bench -area border $(BORDER) $(BENCH)

bench-spoilt: build bench-encoder var/faces ## listed persons whose photos are spoilt
	$(GO) run ./benchmarks/cmd/bench -area spoilt -binary bin/vigie -faces var/faces $(BENCH)

calibrate-faces: bench-encoder var/faces ## the shipped calibrations, fitted to VIGIE_TESTDATA's photos
	$(GO) run ./benchmarks/cmd/bench -area calibrations $(BORDER) $(BENCH)

var/bench/peers: benchmarks/peers/peers.cc benchmarks/peers/build.sh | deps
	benchmarks/peers/build.sh $@

bench-search: bench-encoder var/faces var/bench/peers ## the exact face search, as the matcher asks it, against FAISS
	$(GO) run ./benchmarks/cmd/bench -area search -faces var/faces -peers var/bench/peers $(BENCH)

bench-morphs: models ## morphs of the consented portraits: what is noticed (APCER, BPCER)
	$(call need-data,$(VIGIE_TESTDATA)/faces/london_frll)
	$(LAY_OUT_FACES) && \
	$(GO) run ./benchmarks/cmd/bench -area morphs -portraits "$(VIGIE_TESTDATA)/faces/london_frll" -faces var/faces

bench-mrz: build models demo-faces ## zones read in specimens and in generated camera pictures
	$(GO) test -count=1 -timeout 60m -v -run '^TestScanCameraPictures$$/tablet' ./matcher/face -pages 500
	$(GO) test -count=1 -timeout 60m -v -run '^TestScan' -skip Pictures/tablet ./matcher/face -pages 51

LONDON = $(VIGIE_TESTDATA)/faces/london_frll/img_675
VIGIE_LAST_RELEASE ?= $(LAST_RELEASE)
bench-demo: build models demo-faces $(VIGIE_LAST_RELEASE) ## the time until the demo is ready, beside the last release
	tools/bench-demo.sh bin/vigie $(VIGIE_LAST_RELEASE)

bench-thin-link: build bench-encoder demo-faces $(VIGIE_LAST_RELEASE) ## scan to answer on a slow tablet, beside the last release
	$(call need-data,$(LONDON))
	node $(WEB)/test/thin.bench.js "$(VIGIE_TESTDATA)/faces" $(VIGIE_LAST_RELEASE)

# LOAD=Node, LOAD=Kill or LOAD=LargeEncoder runs one part.
LOAD = Node|Kill|LargeEncoder
# With AVX2=only, nodes and go-face run as on a processor without AVX-512.
WITH_PROCESSOR = $(if $(AVX2),-exec 'env LD_PRELOAD=$(abspath var/bench/noavx512.so)')
bench-load: build test-models demo-faces var/bench/noavx512.so $(VIGIE_LAST_RELEASE) ## an officer beside a busy gate; a start after a kill
	VIGIE_BINARY=$(abspath bin/vigie) VIGIE_LAST_RELEASE=$(abspath $(VIGIE_LAST_RELEASE)) VIGIE_MODELS=$(abspath var/models-test) \
	  $(GO) test $(WITH_PROCESSOR) -v -run '^$$' -bench '$(LOAD)' -benchtime 1x -timeout 60m ./benchmarks/core $(BENCH)

.PHONY: bench-kernels
bench-kernels: build test-models demo-faces var/bench/noavx.so var/bench/noavx512.so $(VIGIE_LAST_RELEASE) ## a portrait, by processor
	VIGIE_BINARY=$(abspath bin/vigie) VIGIE_LAST_RELEASE=$(abspath $(VIGIE_LAST_RELEASE)) VIGIE_MODELS=$(abspath var/models-test) \
	  $(GO) test -v -run '^$$' -bench Kernels -benchtime 1x -timeout 60m ./benchmarks/core -entries 2000 $(BENCH)

var/bench/noavx.so var/bench/noavx512.so: benchmarks/peers/noavx512.c
	@mkdir -p $(@D)
	$(CC) -O2 -Wall -shared -fPIC -Wl,-z,initfirst $(if $(filter %/noavx.so,$@),-DHIDE_AVX) -o $@ $<

bench-cutouts: build bench-encoder demo-faces ## persons found and cues raised by what the console sends, against the whole photo
	$(call need-data,$(LONDON))
	node $(WEB)/test/cutout.bench.js "$(VIGIE_TESTDATA)/faces" $(PERSONS)

bench-lists: build $(VIGIE_LAST_RELEASE) ## export and reading of 100,000 rows against 10,000; a restart beside the last release
	$(GO) test -run '^$$' -bench 'Export|Read' -benchtime 1x -timeout 30m ./benchmarks/regionalbench
	VIGIE_BINARY=$(abspath bin/vigie) VIGIE_LAST_RELEASE=$(abspath $(VIGIE_LAST_RELEASE)) \
	  $(GO) test -v -run '^$$' -bench Restart -benchtime 1x -timeout 90m ./benchmarks/regionalbench

# GOALS is a pattern for the names in benchmarks/widthgoals_linux.go, such as GOALS='edition|few-'. ROWS is one for operations and
# commands, such as ROWS='listEntries|vigie (backup|restore)'. An empty pattern leaves its table out.
# The two lists and the last release run side by side. AT_ONCE=1 takes longer, and is steadier.
.PHONY: bench-width
SIZES = 2000 100000
GOALS = .
ROWS = .
AT_ONCE = 3
bench-width: build $(VIGIE_LAST_RELEASE) ## CPU and memory of every operation and command on two lists; goals beside the last release
	VIGIE_BINARY=$(abspath bin/vigie) VIGIE_LAST_RELEASE=$(abspath $(VIGIE_LAST_RELEASE)) \
	  $(GO) test -count=1 -v -run '^TestWidth$$' -parallel $(AT_ONCE) -timeout 120m ./cmd/internal/cli/regiontest \
	  -width-sizes '$(SIZES)' -width-goals '$(GOALS)' -width-rows '$(ROWS)'

bench-post: build models $(VIGIE_LAST_RELEASE) ## bytes on an edge post's link: for a listed photo, and idle beside the last release
	VIGIE_BINARY=$(abspath bin/vigie) VIGIE_LAST_RELEASE=$(abspath $(VIGIE_LAST_RELEASE)) VIGIE_MODELS=$(abspath var/models) \
	  VIGIE_TESTDATA=$(abspath $(VIGIE_TESTDATA)) $(GO) test -v -run '^$$' -bench 'Idle|Photos' -benchtime 1x -timeout 30m ./benchmarks/regionalbench

# COUNTRY=Posts, COUNTRY=History or COUNTRY=BusyDay runs one part.
COUNTRY = Posts|History|BusyDay|List$$
bench-country: build ## three voters with 45 edge posts against one; daily work after ten times the history
	VIGIE_BINARY=$(abspath bin/vigie) $(GO) test -v -run '^$$' -bench '$(COUNTRY)' -benchtime 1x -timeout 120m \
	  ./benchmarks/regionalbench $(BENCH)

# Without photos, or with DESK_PHOTOS= on the command line, bench-desk runs on names alone.
DESK_PHOTOS = $(wildcard $(VIGIE_TESTDATA)/faces)
# Templates and calibrations are kept until the code that makes them changes.
DESK_SOURCES = models matcher/face matcher/eval/evalfaces benchmarks/desk/faces.go go.mod
DESK_CACHE = var/bench/desk-$(shell git ls-files -z $(DESK_SOURCES) | xargs -0 cat | sha256sum | cut -c1-12)
bench-desk: build $(if $(DESK_PHOTOS),bench-encoder var/faces) ## travellers at a real node: innocents alerted on, listed persons found, time of a search
	$(GO) run -trimpath ./benchmarks/cmd/bench -area desk -binary bin/vigie \
	  $(if $(DESK_PHOTOS),-faces var/faces -templates $(DESK_CACHE)) $(BENCH)

.PHONY: bench-real-names
bench: bench-real-names
bench-real-names: build ## public figures of West Africa at a real node: innocents referred, listed persons found
	$(call need-data,$(VIGIE_TESTDATA)/names/real)
	$(GO) run ./benchmarks/cmd/bench -area real-names -binary bin/vigie -names "$(VIGIE_TESTDATA)/names" $(BENCH)

bench-backup: build ## searches while a node of 100,000 entries is backed up
	$(call need-data,$(VIGIE_TESTDATA)/names)
	$(GO) run ./benchmarks/cmd/bench -area backup -binary bin/vigie -names "$(VIGIE_TESTDATA)/names" $(BENCH)

bench-names: ## name search: recall, false alerts, speed at a million names
	$(call need-data,$(VIGIE_TESTDATA)/names)
	mkdir -p var/bench && CGO_ENABLED=0 $(GO) build -trimpath -tags nodlib -o var/bench/bench-names ./benchmarks/cmd/bench && \
	var/bench/bench-names -area names -names "$(VIGIE_TESTDATA)/names" $(BENCH)

bench-cluster: ## three real nodes beside bare raft: writes, fail-over, restarts, idle traffic; 25 minutes (root for the last)
	@mkdir -p var/bench
	CGO_ENABLED=0 $(GO) build -trimpath -tags nodlib -ldflags '$(LDFLAGS)' -o var/bench/vigie-nodlib ./cmd/vigie
	CGO_ENABLED=0 $(GO) build -trimpath -tags nodlib -o var/bench/bench-cluster ./benchmarks/cmd/bench
	var/bench/bench-cluster -area cluster -binary var/bench/vigie-nodlib $(BENCH)

bench-regional: ## three partner countries of real nodes: changes, 30 days of silence at 512 kbit/s, what crosses the border; 9 minutes (root)
	@mkdir -p var/bench
	CGO_ENABLED=0 $(GO) build -trimpath -tags nodlib -ldflags '$(LDFLAGS)' -o var/bench/vigie-nodlib ./cmd/vigie
	CGO_ENABLED=0 $(GO) build -trimpath -tags nodlib -o var/bench/bench-regional ./benchmarks/cmd/bench
	var/bench/bench-regional -area regional -binary var/bench/vigie-nodlib $(BENCH)

bench-security: build models demo-faces ## stolen disks, requests at random, and what recording a search costs; spoilt photos; half an hour
	@mkdir -p var/bench
	CGO_ENABLED=0 $(GO) build -trimpath -tags nodlib -o var/bench/bench-security ./benchmarks/cmd/bench
	var/bench/bench-security -area security -binary bin/vigie $(BENCH)
	var/bench/bench-security -area security-requests -binary bin/vigie -within 10m $(BENCH)
	var/bench/bench-security -area security-images -binary bin/vigie -within 20m $(BENCH)

chaos: build models demo-faces ## break clusters of three and five real nodes with an edge post 1,616 times under load; benchmarks/out/chaos.json (root; CHAOS="-clusters 1" is shorter)
	CGO_ENABLED=0 $(GO) build -trimpath -tags 'nodlib plantedbugs' -o var/bench/vigie-planted ./cmd/vigie
	$(GO) run ./benchmarks/cmd/bench -area chaos -binary bin/vigie -planted var/bench/vigie-planted -seed 1 $(CHAOS)

SEEDS ?= 10000
SIM := CGO_ENABLED=0 VIGIE_SIM_LOG=var/sim/seeds.jsonl VIGIE_SIM_SEED=$(SEED) VIGIE_SIM_TIMES=$(TIMES) $(GO) test -tags nodlib -count=1 -timeout 0 -v
sim: ## SEEDS simulated clusters under faults (goes on where it was ended), or one SEED, TIMES times
	@if [ -n "$(SEED)" ]; then $(SIM) -run '^TestSimulation$$' ./node/sim; else VIGIE_SIM_SEEDS=$(SEEDS) $(SIM) -run '^TestLongRing$$' ./node/sim; fi

sim-short: ## simulated clusters under faults: 24 cluster-hours
	$(SIM) -run '^TestSimulation$$' ./node/sim

sim-bugs soak fuzz-search: SIZE = large
sim-bugs: ## the simulation must find each planted bug within 300 seeds
	CGO_ENABLED=0 $(GO) test -tags 'nodlib plantedbugs' -count=1 -timeout 30m -v \
	  -run '^(TestPlantedBugs|TestNothingPlantedInANormalBuild)$$' ./node/sim

fuzz-search: ## a million face searches against a float64 scan of every template
	VIGIE_FUZZ_SEARCHES=1000000 $(GO) test -count=1 -timeout 60m -v -run '^TestExactMillion$$' ./index/face

calibrate-names: ## what names and dates of birth are worth, fitted to VIGIE_TESTDATA's names
	CGO_ENABLED=0 $(GO) run -tags nodlib ./cmd/vigie calibrate names "$(VIGIE_TESTDATA)/names" --out matcher/score/calibration.json

soak: models demo-faces ## two hours: 100,000 photos through the face engine, watching its memory
	$(GO) test -count=1 -timeout 30m ./matcher/face/dlib -photos 100
	$(GO) test -count=1 -timeout 240m -v -run '^TestSoak$$' ./matcher/face -soak 100000
