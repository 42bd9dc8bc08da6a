# Lint and tests. The Makefile includes this file.
FUZZTIME ?= 30s
FUZZ ?= .
# Property tests draw the same cases in every run; at 0, as in test-long, they draw new ones.
export RAPID_SEED ?= 2026

# The largest tests that run: small, medium or large. Each test states its own size; see internal/testkit.
SIZE ?= small
ifeq ($(filter $(SIZE),small medium large),)
$(error SIZE is '$(SIZE)': give small, medium or large)
endif
export VIGIE_TEST_SIZE = $(SIZE)
IS_SMALL = $(filter small,$(SIZE))
IS_LARGE = $(filter large,$(SIZE))

# The commits of the releases, from the oldest to the last. Tests and benchmarks run them beside this tree.
RELEASES := 0060e6d0 53427f55 a905abc0 cf1cf5e1 3f5d3178 fe0a5f5f 2c46894a 53fa95c2
# In the source of a release, this goes before the go command. It chooses the release's own compiler, with the header that cxx-portable
# adds today, and replaces a linker script that Go no longer takes by the library that it stood for.
AS_RELEASED = ln -sf $$(g++ -print-file-name=libopenblas.so) matcher/face/dlib/libcblas.so && \
  CGO_CXXFLAGS='$(CGO_CXXFLAGS) -include cstdint' PATH="$$PWD/matcher/face/dlib:$$PATH" CXX=$$(basename matcher/face/dlib/cxx-*)
$(RELEASES:%=var/bench/vigie-%): var/bench/vigie-%: | deps
	@rm -rf $@.src && mkdir -p $@.src
	git archive $* | tar -x -C $@.src
	@# Early releases link against libraries that this tree no longer needs.
	$(MAKE) --no-print-directory -C $@.src deps
	@# A browser test keeps the last release's console open across an upgrade.
	$(if $(filter $*,$(lastword $(RELEASES))),$(MAKE) --no-print-directory -C $@.src console)
	cd $@.src && $(AS_RELEASED) $(GO) build -ldflags '-X main.version=$*' -o $(CURDIR)/$@ ./cmd/vigie
	@rm -rf $@.src

# The last release, and the one before it, without their face engine, which would take minutes to compile. A copy of the source may lack
# the history.
MIXED_RELEASE := var/bench/nodlib-$(lastword $(RELEASES))
MIXED_RELEASES := var/bench/nodlib-2c46894a $(MIXED_RELEASE)
var/bench/nodlib-%:
	@rm -rf $@.src && mkdir -p $@.src
	@if git cat-file -e $*; then git archive $* | tar -x -C $@.src && cd $@.src && \
	  $(GO) build -tags nodlib -buildvcs=false -ldflags '-s -X main.version=$*' -o $(CURDIR)/$@ ./cmd/vigie; \
	else echo "*** The mixed cluster is SKIPPED: this clone lacks the commit $*." >&2; fi
	@rm -rf $@.src

# `make lint` vets the code. Many tests wait for nodes and leave the cores idle, so several run at a time even on two cores.
SIZED = -vet=off $(if $(IS_SMALL),-short) -timeout $(if $(IS_LARGE),180m,60m)
PROGRAMS = VIGIE_BINARY=$(CURDIR)/bin/vigie VIGIE_TEST_BINARY=$(CURDIR)/bin/vigie-test
E2E_PARALLEL ?= 5
E2E = $(PROGRAMS) $(GO_TEST) ./cmd/vigie/e2e -tags e2e -count=1 -parallel $(E2E_PARALLEL)
STAGES = MAKE='$(MAKE)' tools/stages.sh

.PHONY: test test-long test-unit test-e2e test-console test-invariants test-race lint lint-go lint-console screenshots
.PHONY: test-nodlib test-asm e2e record-release e2e-calibrate test-fuzz fuzz test-inputs bin/vigie-test

# One run of make installs packages once, so a target names what its later stages need.
test test-console screenshots: APT += chromium-headless-shell
test test-unit test-e2e e2e: APT += $(if $(IS_SMALL),,swtpm nginx-light curl strace iproute2)
test: deps $(CONSOLE) ## the unit tests and the main journeys; CI adds SIZE=medium
	@$(MAKE) --no-print-directory -j2 test-inputs
	@$(STAGES) test-unit test-e2e test-console $(if $(IS_SMALL),,test-invariants)

test-inputs: build bin/vigie-test test-models demo-faces mrz-oracle $(if $(IS_SMALL),,models-eval)

# The program with cheap password hashes and a clock that tests can shift. Go knows when it is out of date.
bin/vigie-test: build
	$(GO) build -tags shiftclock -ldflags '-w -checklinkname=0 $(LDFLAGS)' -o $@ ./cmd/internal/cli/testbuild

test-unit: test-inputs $(if $(IS_SMALL),,test-asm)
	VIGIE_BINARY=$(CURDIR)/bin/vigie-test $(GO_TEST) $(SIZED) -p 3 -parallel 4 ./...

# The main journeys are the small end-to-end tests. Every other one is at least medium.
RUN ?= $(if $(IS_SMALL),^Test(Journey|Released))
WITH_RELEASES = VIGIE_MIXED_RELEASE=$$(realpath -eq $(MIXED_RELEASE)) $(if $(IS_LARGE),VIGIE_RELEASES=$(CURDIR)/var/bench)
test-unit: APT += $(if $(IS_LARGE),libreoffice-calc-nogui)
test-e2e: APT += $(if $(IS_LARGE),openssh-server)
test-e2e: test-inputs $(if $(IS_SMALL),,$(MIXED_RELEASES)) $(if $(IS_LARGE),$(RELEASES:%=var/bench/vigie-%) var/seaweedfs/bin/weed)
	$(WITH_RELEASES) $(if $(IS_LARGE),VIGIE_ALL_PHOTOS=1) $(E2E) $(SIZED) -run '$(RUN)'

# The S3 server that backups are tried against.
var/seaweedfs/bin/weed:
	micromamba create --yes --quiet --prefix $(CURDIR)/var/seaweedfs --channel conda-forge seaweedfs

LAST_RELEASE := var/bench/vigie-$(lastword $(RELEASES))
test-console: test-inputs $(if $(IS_LARGE),$(LAST_RELEASE))
	$(if $(IS_LARGE),VIGIE_LAST_RELEASE=$(abspath $(LAST_RELEASE))) tools/browsertest.sh $(WEB)/test/*.test.js

# Reads the results of the stages before it.
test-invariants:
	VIGIE_STAGES=$(CURDIR)/var/stages $(GO_TEST) -vet=off -count=1 -run '^TestInvariantsHaveRun$$' ./internal/repocheck

# Below SIZE=large it takes the packages that do nothing but coordinate goroutines, and the tests named TestConcurrent….
test-race: deps $(CONSOLE) models demo-faces ## the race detector on the main concurrent tests; on many more with SIZE=large
ifeq ($(SIZE),large)
	$(GO_TEST) $(SIZED) -race $$($(GO) list ./cluster/... ./node/... | grep -vx vigie/cluster/fsm)
	@# The state machine's long tests compute on one goroutine, and would take most of an hour here. test-unit runs them.
	VIGIE_TEST_SIZE=medium $(GO_TEST) $(SIZED) -race -short ./cluster/fsm ./index/... ./api/...
else
	$(GO_TEST) -vet=off -race -tags nodlib -short ./api/internal/request ./cluster/replica ./cluster/member/transport
	$(GO_TEST) -vet=off -race -tags nodlib -run '^TestConcurrent' ./cluster ./index/text
endif

# The ONNX Runtime, and the recommended models if the test data or var/models has them. They get a folder of their own, because a node
# turns on what lies beside dlib's models.
.PHONY: test-models
PUBLISHED = $(or $(VIGIE_TESTDATA),../shared/data)/models
TEST_DETECTOR := var/models-test/yunet_n_dynamic.onnx
test-models: $(MODELS) $(RUNTIME) $(if $(wildcard $(PUBLISHED)/yunet var/models/yunet_n_dynamic.onnx),$(TEST_DETECTOR))
$(TEST_DETECTOR): | build $(MODELS) $(RUNTIME)
	@mkdir -p $(@D) && ln -f var/models/* $(@D)
	for model in reid-0095 yunet; do bin/vigie models add $$model --from "$(PUBLISHED)" --to $(@D) || exit 1; done

# `make test-long LONG='test-race test-deb'` runs some of the stages.
LONG ?= test-unit test-race test-e2e test-console test-nodlib test-fuzz sim-short test-install test-deb test-appliance test-debian \
  test-image test-atom test-arm64 test-keycloak test-mail
test-long: RAPID_SEED = 0
test-long: ## before a release: every test, in stages; it leaves out those that have passed on this commit
	@SIZE=large $(STAGES) --resume $(LONG)

# These try what users get, whatever the size of their tests.
SHIPPED_TESTS := test-install test-deb test-debian test-appliance e2e-calibrate test-image test-atom test-arm64 test-keycloak
$(SHIPPED_TESTS): export VIGIE_SHIPPED = 1
$(SHIPPED_TESTS): SIZE = large

MAKE_PACKAGED = $(MAKE) --no-print-directory ENCODERS=var/appliance/models FROM="$(or $(FROM),$(PUBLISHED))"
E2E_ISOLATED = $(E2E) -exec 'unshare --net' -vet=off -v -timeout 90m

# Boots Debian in QEMU and installs from bin/vigie-usb (root). The test has a network of its own, with nothing but loopback.
test-appliance: APT += qemu-system-x86 debootstrap e2fsprogs iproute2 dpkg-dev
test-appliance: deps var/appliance/disk test-models
	$(MAKE_PACKAGED) usb
	VIGIE_APPLIANCE=1 $(E2E_ISOLATED) -run '^TestAppliance'

var/appliance/disk: var/appliance/$(lastword $(RELEASES)).deb tools/applianceimage.sh | deps
	tools/applianceimage.sh $(@D) amd64 $<

# A release's package, made by its own Makefile from this tree's downloads. It lacks the recommended models, which the upgrade brings.
var/appliance/%.deb: VIGIE_CXX = $(DEBIAN_CXX)
var/appliance/%.deb: | deps $(MODELS) $(RUNTIME) $(FACES)
	@rm -rf $@.src && mkdir -p $@.src/var/models
	git archive $* | tar -x -C $@.src
	cp $(MODELS) $(RUNTIME) $@.src/var/models
	cp -r var/demo-faces $@.src/var
	cd $@.src && $(AS_RELEASED) $(GO) build -buildvcs=false -ldflags '-s -X main.version=$*' -o bin/vigie ./cmd/vigie
	$(MAKE) --no-print-directory -C $@.src --old-file=release bin/vigie-decode deb 'VERSION=$$(TREE_VERSION)' "SHLIBDEPS=$(SHLIBDEPS)"
	mv $@.src/bin/*.deb $@
	@rm -rf $@.src

lint: ## gofumpt, vet and staticcheck; ESLint and the type checker for the console
	@$(MAKE) --no-print-directory -j2 lint-go lint-console

lint-go: deps $(CONSOLE)
	@out="$$($(GOFUMPT) -l $$(git ls-files '*.go' | grep -v '\.gen\.go$$'))" || exit 1; \
	if [ -n "$$out" ]; then echo "not gofumpt-ed:" $$out; exit 1; fi
	@# vet and staticcheck read cgo files where the build cache first saw them, and that checkout may be gone.
	@out="$$($(GO) vet -tags e2e,shiftclock ./... 2>&1)" && exit 0; if ! grep -q 'raw cgo file' <<<"$$out"; then echo "$$out"; exit 1; fi; \
	echo "*** vet SKIPS its check of cgo calls, whose files another checkout compiled; after 'go clean -cache' it reads them" >&2; \
	$(GO) vet -cgocall=false -tags e2e,shiftclock ./...
	$(GO) vet -tags nodlib ./matcher/face/... ./cmd/vigie
	@out="$$($(STATICCHECK) -tags e2e,shiftclock ./... 2>&1)" && exit 0; if ! grep -q 'raw cgo file' <<<"$$out"; then echo "$$out"; exit 1; fi; \
	echo "*** staticcheck SKIPS the cgo files, which another checkout compiled; after 'go clean -cache' it reads them" >&2; \
	$(STATICCHECK) -tags nodlib,e2e $$($(GO) list ./... | grep -v '/face/\(dlib\|onnx\|jp2\|heif\|pdf\|rows\)') ./cmd/vigie/e2e

lint-console: $(CONSOLE)
	cd $(WEB) && npm run --silent lint && npm run --silent check

# Takes the pictures of the manual from the demo, with drawn portraits.
screenshots: build models demo-faces
	@rm -rf var/pictures && mkdir -p var/pictures
	VIGIE_SHOTS=$(CURDIR)/var/pictures node --test $(WEB)/test/pictures.test.js
	mogrify -define webp:lossless=true -define webp:method=6 var/pictures/*.webp
	rm -rf docs/pictures && cp -r var/pictures docs

# Each package's tests without cgo and the face engine.
test-nodlib:
	CGO_ENABLED=0 VIGIE_TEST_SIZE=medium $(GO_TEST) -short -p 4 -timeout 45m -tags nodlib ./...

# The assembly of the face search must be what its generator makes.
test-asm:
	$(GO) test -C index/face/kernel/asm .

e2e: SIZE = large
e2e: build bin/vigie-test test-models demo-faces ## every test that drives the running binary; RUN=PATTERN for some
	$(E2E) -v -timeout 60m -run '$(RUN)'

# Pins what this commit offers and stores in cmd/vigie/e2e/testdata/releases. Run it on the commit of a release, or give one of RELEASES as RELEASE.
RECORDED = $(if $(RELEASE),var/bench/vigie-$(RELEASE),bin/vigie)
record-release: PROGRAMS = VIGIE_BINARY=$(CURDIR)/$(RECORDED)
record-release: $(if $(RELEASE),$(RECORDED),build) models demo-faces
	$(E2E) -vet=off -run '^TestRecordRelease$$' -record $(or $(RELEASE),$(VERSION))

# Fits a calibration from VIGIE_TESTDATA's photos and adopts it, which takes minutes.
e2e-calibrate: build models demo-faces
	VIGIE_CALIBRATE=1 $(E2E) -v -timeout 30m -run '^TestCalibrateFromPhotos$$'

# Gives a few thousand made-up inputs to each reader of a partner country's bytes.
test-fuzz:
	@$(MAKE) --no-print-directory fuzz FUZZ=./watchlist/feed FUZZTIME=5000x

# Runs every fuzz target for FUZZTIME, or those under FUZZ=./FOLDER.
fuzz:
	@set -e; grep -rlE '^func Fuzz' --include='*_test.go' $(FUZZ) | while read -r f; do \
	  d=$$(dirname $$f); for t in $$(grep -oE '^func Fuzz[A-Za-z0-9_]+' $$f | awk '{print $$2}'); do \
	    echo "== $$d $$t"; $(GO) test -run '^$$' -fuzz "^$$t$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 1x $$d; done; done
