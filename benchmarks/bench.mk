# Benchmarks, chaos and simulation. The Makefile includes this file; `make help-bench` lists its targets.
# These need a quiet machine.
TIMED = bench-load bench-cluster bench-core bench-papers bench-kernels bench-demo bench-thin-link bench-search bench-names bench-lists \
  bench-regional bench-security bench-country bench-width
# These count, so other work does not change their figures.
COUNTED = bench-real-names bench-desk bench-faces bench-cues bench-spoilt bench-morphs bench-mrz bench-cutouts bench-post sim-bugs sim chaos
.PHONY: help-bench bench bench-counts $(TIMED) $(COUNTED) var/faces bench-encoder sim-short fuzz-search calibrate-faces calibrate-names soak

help-bench:
	@grep -hE '^[a-z0-9/-]+:.*##' benchmarks/bench.mk | sed -E 's/:.*## /\t/' | expand -t 18

# run-each makes targets one after another, and goes on after a failure. It keeps their output, and leaves out those that have passed on
# this code. The pages of results do not count as code, since the benchmarks rewrite them; tools/stages.sh would start anew.
define run-each
	@set -o pipefail; dir=var/bench/logs-$$(git log -1 --format=%h -- . ':!docs/benchmarks'); mkdir -p $$dir; failed=; \
	for target in $(1); do \
	  [ ! -f $$dir/$$target.passed ] || continue; \
	  echo "== $$target"; SECONDS=0; \
	  if $(MAKE) --no-print-directory -j1 $$target $(2) 2>&1 | tee $$dir/$$target.log; \
	  then echo "$$target passed in $$SECONDS s" >$$dir/$$target.passed; else failed+=" $$target"; fi; \
	done; \
	cat $$dir/*.passed 2>/dev/null; echo "The output is in $$dir."; [ -z "$$failed" ] || { echo "FAILED:$$failed" >&2; exit 1; }
endef

bench: ## all benchmarks of time: about two hours on two cores (root); run it again to resume
	$(call run-each,$(TIMED))

bench-counts: ## accuracy, bytes and faults, in the same way (root)
	$(call run-each,$(COUNTED),SEEDS=500 CHAOS='-clusters 2 -at-once 1 -rounds 50')

RUN_AREA = $(GO) run ./benchmarks/cmd/bench -area
# Go benchmarks only print their figures. They find the program by this variable.
RUN_GO_BENCHMARKS = VIGIE_BINARY=$(abspath bin/vigie) $(GO) test -v -run '^$$' -benchtime 1x -timeout 60m

# Photos are timed as on a processor without AVX-512, unless the command line has AVX2=.
AVX2 = $(shell grep -m1 -ow avx512f /proc/cpuinfo)
WITH_PROCESSOR = $(if $(AVX2),-exec 'env LD_PRELOAD=$(abspath var/bench/noavx512.so)')
bench-core: build bench-encoder demo-faces var/bench/noavx512.so ## from a photo to its answer, beside go-face
	$(GO) run $(WITH_PROCESSOR) ./benchmarks/cmd/bench -area core $(BENCH)

bench-papers: build ## the time of a search by papers among 100,000 entries
	$(RUN_AREA) papers $(BENCH)

VIGIE_TESTDATA ?= ../shared/data
# need-data fails unless a folder is there.
need-data = @[ -d "$(1)" ] || { echo "$@ needs $(1): get it as CONTRIBUTING.md says (Test data), and set VIGIE_TESTDATA" >&2; exit 1; }
LAY_OUT_FACES = rm -rf var/faces && $(RUN_AREA) face-layout -faces var/faces "$(VIGIE_TESTDATA)/faces"
var/faces: ## VIGIE_TESTDATA's photos as var/faces/GROUP/PERSON/PHOTO, which `vigie evaluate faces` and `vigie calibrate` read
	$(call need-data,$(VIGIE_TESTDATA)/faces)
	$(LAY_OUT_FACES)

# The benchmarks of faces take the recommended models from VIGIE_TESTDATA if they are there, and never download them.
bench-encoder: models
	@if [ -d "$(PUBLISHED)/reid-0095" ]; then $(MAKE) --no-print-directory models-recommended FROM="$(PUBLISHED)"; fi

BORDER = -faces var/faces -press "$(VIGIE_TESTDATA)/faces-wild/lfw"
bench-faces: bench-encoder var/faces ## error rates on VIGIE_TESTDATA's photos: per group, in press photos and in poor conditions
	$(call need-data,$(VIGIE_TESTDATA)/faces-wild/lfw)
	$(RUN_AREA) faces -faces var/faces $(BENCH)
	$(RUN_AREA) border $(BORDER) $(BENCH)

bench-cues: bench-encoder var/faces ## cues raised by clean and by poor photos
	$(call need-data,$(VIGIE_TESTDATA)/faces-wild)
	$(RUN_AREA) cues $(BENCH) var/faces "$(VIGIE_TESTDATA)/faces-wild"

bench-spoilt: build bench-encoder var/faces ## listed persons whose photos are spoilt
	$(RUN_AREA) spoilt -faces var/faces $(BENCH)

calibrate-faces: bench-encoder var/faces ## the shipped calibrations, fitted to VIGIE_TESTDATA's photos
	$(RUN_AREA) calibrations $(BORDER) $(BENCH)

var/bench/peers: benchmarks/peers/peers.cc benchmarks/peers/build.sh | deps
	benchmarks/peers/build.sh $@

bench-search: bench-encoder var/faces var/bench/peers ## the exact face search, as the matcher asks it, against FAISS
	$(RUN_AREA) search -faces var/faces -peers var/bench/peers $(BENCH)

bench-morphs: models ## morphs of the consented portraits: what is noticed (APCER, BPCER)
	$(call need-data,$(VIGIE_TESTDATA)/faces/london_frll)
	$(LAY_OUT_FACES) && \
	$(RUN_AREA) morphs -portraits "$(VIGIE_TESTDATA)/faces/london_frll" -faces var/faces

bench-mrz: build models demo-faces ## zones read in specimens and in generated camera pictures
	$(GO) test -count=1 -timeout 60m -v -run '^TestScanCameraPictures$$/tablet' ./matcher/face -pages 500
	$(GO) test -count=1 -timeout 60m -v -run '^TestScan' -skip Pictures/tablet ./matcher/face -pages 51

LONDON = $(VIGIE_TESTDATA)/faces/london_frll/img_675
bench-demo: build models demo-faces ## the time until the demo is ready
	tools/bench-demo.sh bin/vigie

bench-thin-link: build bench-encoder demo-faces ## scan to answer on a slow tablet
	$(call need-data,$(LONDON))
	node $(WEB)/test/thin.bench.js "$(VIGIE_TESTDATA)/faces"

# LOAD=Node, LOAD=Kill or LOAD=LargeEncoder runs one part.
LOAD = Node|Kill|LargeEncoder
bench-load: build test-models demo-faces var/bench/noavx512.so ## an officer beside a busy gate; memory; a start after a kill
	VIGIE_MODELS=$(abspath var/models-test) $(RUN_GO_BENCHMARKS) $(WITH_PROCESSOR) -bench '$(LOAD)' ./benchmarks/core $(BENCH)

bench-kernels: build test-models demo-faces var/bench/noavx.so var/bench/noavx512.so ## a portrait, by processor
	@grep -m1 -w avx512f /proc/cpuinfo | grep -qw cpuid_fault || \
	  { echo "$@ needs a processor with the flags avx512f and cpuid_fault" >&2; exit 1; }
	VIGIE_MODELS=$(abspath var/models-test) $(RUN_GO_BENCHMARKS) -bench Kernels ./benchmarks/core -entries 2000 $(BENCH)

var/bench/noavx.so var/bench/noavx512.so: benchmarks/peers/noavx512.c
	@mkdir -p $(@D)
	$(CC) -O2 -Wall -shared -fPIC -Wl,-z,initfirst $(if $(filter %/noavx.so,$@),-DHIDE_AVX) -o $@ $<

bench-cutouts: build bench-encoder demo-faces ## persons found and cues raised by what the console sends, against the whole photo
	$(call need-data,$(LONDON))
	node $(WEB)/test/cutout.bench.js "$(VIGIE_TESTDATA)/faces" $(PERSONS)

bench-lists: build ## export and reading of 100,000 rows against 10,000; a restart with a million documents
	$(RUN_GO_BENCHMARKS) -bench 'Export|Read|Restart' ./benchmarks/regionalbench $(BENCH)

# GOALS is a pattern for the names in benchmarks/widthgoals_linux.go, such as GOALS='edition|few-'. ROWS is one for operations and
# commands, such as ROWS='listEntries|vigie (backup|restore)'. An empty pattern leaves its table out.
# With AT_ONCE=3, the two lists and the last release run side by side. That is quicker, and less steady.
SIZES = 2000 100000
GOALS = .
ROWS = .
AT_ONCE = 1
VIGIE_LAST_RELEASE ?= $(LAST_RELEASE)
bench-width: build $(VIGIE_LAST_RELEASE) ## CPU and memory of every operation and command on two lists; goals beside the last release
	VIGIE_BINARY=$(abspath bin/vigie) VIGIE_LAST_RELEASE=$(abspath $(VIGIE_LAST_RELEASE)) \
	  $(GO) test -count=1 -v -run '^TestWidth$$' -parallel $(AT_ONCE) -timeout 120m ./cmd/internal/cli/regiontest \
	  -width-sizes '$(SIZES)' -width-goals '$(GOALS)' -width-rows '$(ROWS)'

bench-post: build models ## the bytes of a listed photo on an edge post's link
	VIGIE_MODELS=$(abspath var/models) VIGIE_TESTDATA=$(abspath $(VIGIE_TESTDATA)) \
	  $(RUN_GO_BENCHMARKS) -bench Photos ./benchmarks/regionalbench

# COUNTRY=Posts, COUNTRY=History or COUNTRY=BusyDay runs one part.
COUNTRY = Posts|History|BusyDay
bench-country: build ## three voters with 45 edge posts against one; daily work after ten times the history
	$(RUN_GO_BENCHMARKS) -bench '$(COUNTRY)' ./benchmarks/regionalbench $(BENCH)

# Without photos, or with DESK_PHOTOS= on the command line, bench-desk runs on names alone.
DESK_PHOTOS = $(wildcard $(VIGIE_TESTDATA)/faces)
# Templates and calibrations are kept until the code that makes them changes.
DESK_SOURCES = models matcher/face matcher/eval/evalfaces benchmarks/desk/faces.go go.mod
DESK_CACHE = var/bench/desk-$(shell git ls-files -z $(DESK_SOURCES) | xargs -0 cat | sha256sum | cut -c1-12)
bench-desk: build $(if $(DESK_PHOTOS),bench-encoder var/faces) ## travellers at a real node: innocents alerted on, listed persons found
	$(GO) run -trimpath ./benchmarks/cmd/bench -area desk \
	  $(if $(DESK_PHOTOS),-faces var/faces -templates $(DESK_CACHE)) $(BENCH)

bench-real-names: build ## public figures of West Africa at a real node: innocents referred, listed persons found
	$(call need-data,$(VIGIE_TESTDATA)/names/real)
	$(RUN_AREA) real-names -names "$(VIGIE_TESTDATA)/names" $(BENCH)

bench-names: deps ## name search: recall, false alerts, speed at a million names
	$(call need-data,$(VIGIE_TESTDATA)/names)
	$(RUN_AREA) names -names "$(VIGIE_TESTDATA)/names" $(BENCH)

bench-cluster: build ## three real nodes beside bare raft: writes, fail-over, restarts, idle traffic (root for the last)
	$(RUN_AREA) cluster $(BENCH)

bench-regional: build ## three partner countries of real nodes: changes, and 30 days of silence at 512 kbit/s (root)
	$(RUN_AREA) regional $(BENCH)

bench-security: build models demo-faces ## stolen disks and corrupted photos
	$(RUN_AREA) security $(BENCH)

chaos: build models demo-faces ## break clusters of three and five real nodes with an edge post 1,616 times under load; benchmarks/out/chaos.json (root; CHAOS="-clusters 1" is shorter)
	CGO_ENABLED=0 $(GO) build -trimpath -tags 'nodlib plantedbugs' -o var/bench/vigie-planted ./cmd/vigie
	$(RUN_AREA) chaos -planted var/bench/vigie-planted -seed 1 $(CHAOS)

SEEDS ?= 10000
SIM := CGO_ENABLED=0 VIGIE_SIM_LOG=var/sim/seeds.jsonl VIGIE_SIM_SEED=$(SEED) VIGIE_SIM_TIMES=$(TIMES) $(GO) test -tags nodlib -count=1 -timeout 0 -v
sim: ## SEEDS simulated clusters under faults (goes on where it was ended), or one SEED, TIMES times
	@if [ -n "$(SEED)" ]; then $(SIM) -run '^TestSimulation$$' ./node/sim; else VIGIE_SIM_SEEDS=$(SEEDS) $(SIM) -run '^TestLongRing$$' ./node/sim; fi

sim-short: ## simulated clusters under faults: 24 cluster-hours
	$(SIM) -run '^TestSimulation$$' ./node/sim -ring 24h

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
