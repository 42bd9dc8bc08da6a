# Lint and tests. The Makefile includes this file.
FUZZTIME ?= 30s
FUZZ ?= .
# Property tests draw the same cases in every run; at 0, as in test-long, they draw new ones.
export RAPID_SEED ?= 2026

# These five lists divide the short tests between `make test` and `make test-slow`. Each quick stage and its slow stage
# take opposite sides of one list, so no test is forgotten. To move a test, add or remove its name here.
# Packages whose tests are slow as a whole: they run benchmark drivers, the face engine, whole nodes or large indexes.
SLOW_PACKAGES := ./benchmarks/... ./matcher/face ./matcher/face/apart ./matcher/face/dlib ./models/calibrate ./index/text \
  ./index/face/codes ./cluster ./cluster/backup ./cluster/feedpull ./cluster/feedserve ./cluster/fsck ./cluster/sim ./cluster/transfer \
  ./cmd/internal/cli/... ./cmd/internal/engine ./cmd/internal/reencode
# Slow tests of the other packages, without "Test".
SLOW_UNIT := AgainstPlainScan CodesGiveWay ForgottenTree LongScans
# Packages that `make test` runs under the race detector, and only so.
QUICK_RACE := ./api/internal/admission ./cluster/internal/replica ./cluster/transport
# End-to-end tests that are quick, without "Test".
QUICK_E2E := DemoOnce E2EEndedEntry E2EFirstDay E2EGoldenFaces E2EGoldenLeads ReleasedData ReleasedSurface SurfaceBreaksAreFound Unit
# The console's test files that are quick, without ".test.js". The longest comes first.
QUICK_CONSOLE := start reach words

# `make test-slow` leaves these to `make test-long`, because CI should take less than an hour.
# End-to-end tests of rare events and of further variants, without "TestE2E".
LONG_JOURNEYS := ArrestsOutliveTheirVerdicts CaseSystemStaysInStep ChangeOfEncoder ComparisonEndsOnTheExtract CountryKeysByLink \
  CourierCarriesPhotos CourierLoss CutOffVoterAnnouncesExpiry CutOffVoterFinishesACase DamagedCopyIsBackedUpAndMended DamagedFiles \
  DroppedCopiesReturn EdgePostHomeRestored EdgePostNeighbour EndedEntryAtEdgePost EndedEntryOfAPartner EvaluateFaces FullNames \
  HandoverHeads HandoverListsEachWarrant HomeDisablesPostAccounts HonestWorkRaisesNoAlarm InactiveEntrySaysThatItAlertsNobody \
  LifeCycleModelAtEdgePost LiftStop LostCluster LostCountryKey LostEnd LostPolicy NginxAsInTheGuide OneAccountConfirmsOnce PartnerOrigin \
  PartnerRestore PartnershipEndsAndBeginsAgain PictureTravels PlanWarnsOfAPrisonersIdentity PostGoesOnWithANewLog PostHoldsNotes \
  PostHoldsPartnersPhotos PostHoldsPhotos PostIncidentsReachTheHome PostStartsOnADiskThatRootHasFilled PostsCheckAsTheirHome \
  PublishedTables Quality Repair ResetPasswordAlone RestoreAsksWhoStays RestoreKeepsTheOrderOfFacts RestoreReopensNoAccountOfAPost \
  ReturnedEntryInAnEdition RotateAuthority RotateKeys Runbook SixWeeksOfCouriers SmallEdgePost SnapshotPutBack StolenMachines \
  StolenQuorum StopHasOneOrderAtEdgePost StreamEndsWithTheAccount StreamOnAnEdgePost TerminalFitsTheCommonCommands TheftListsChanges \
  TrailOutlivesItsVoter TwoFactorsEverywhere UndoneEditionReachesAPostThatHoldsSomebody VotersMendAndBackUpEachOther
# End-to-end tests with a shifted clock. Their program takes minutes to compile.
LONG_CLOCKS := DoctorWithWrongClock DoubtUntilConfirmed EndsAreAnnounced JoinWithClockAhead KeyEndedByLeap PartnerIsWitness \
  RestoreAfterLeap WitnessOutranksConfirmation WrongClocks
# The console's test files.
LONG_CONSOLE := admin audit camera counter courier cutoff demo doors fleet notices page provider recovery stops tables thin

# The commits of the releases, from the oldest to the last. Tests and benchmarks run them beside this tree.
RELEASES := 0060e6d0 53427f55 a905abc0 cf1cf5e1 3f5d3178
$(RELEASES:%=var/bench/vigie-%): var/bench/vigie-%: | deps
	@rm -rf $@.src && mkdir -p $@.src
	git archive $* | tar -x -C $@.src
	@# Early releases link against libraries that this tree no longer needs.
	$(MAKE) --no-print-directory -C $@.src deps
	@# bench-thin-link drives the last release's console.
	$(if $(filter $*,$(lastword $(RELEASES))),$(MAKE) --no-print-directory -C $@.src console)
	cd $@.src && $(GO) build -ldflags '-X main.version=$*' -o $(CURDIR)/$@ ./cmd/vigie
	@rm -rf $@.src

# The last release without its face engine, which would take minutes to compile. A copy of the source may lack the history.
MIXED_RELEASE := var/bench/nodlib-$(lastword $(RELEASES))
WITH_MIXED = VIGIE_MIXED_RELEASE=$$(realpath -eq $(MIXED_RELEASE))
var/bench/nodlib-%:
	@rm -rf $@.src && mkdir -p $@.src
	@if git cat-file -e $*; then git archive $* | tar -x -C $@.src && cd $@.src && \
	  $(GO) build -tags nodlib -buildvcs=false -ldflags '-s -X main.version=$*' -o $(CURDIR)/$@ ./cmd/vigie; \
	else echo "*** The mixed cluster is SKIPPED: this clone lacks the commit $*." >&2; fi
	@rm -rf $@.src

RACE := ./cluster/... ./index/... ./api/...
# pattern turns names into an argument of -run or -skip; packages lists the packages of $(1) that are not in $(2).
pattern = '^Test($(subst $() ,|,$(strip $(1))))$$'
packages = $(filter-out $(shell $(GO) list -e $(2)),$(shell $(GO) list -e $(1)))
console-files = $(patsubst %,$(WEB)/test/%.test.js,$(1))
# lint has vetted the code. Many tests wait for nodes and leave the cores idle, so several run at a time even on two cores.
SHORT = $(GO_TEST) -short -vet=off -p 3 -parallel 4 -timeout 30m
SHORT_E2E = $(E2E) -short -vet=off -timeout 60m
BROWSER_TEST = tools/browsertest.sh
# About how many minutes each stage takes on two cores, the first time.
MINUTES := quick-unit=6 lint=5 quick-race=2 quick-e2e=1 quick-console=1 slow-unit=6 slow-e2e=18 slow-console=7
STAGES = MAKE='$(MAKE)' MINUTES='$(MINUTES)' tools/stages.sh

.PHONY: test test-slow test-long lint lint-go lint-console test-unit test-race test-race-cluster test-race-search test-e2e test-console
.PHONY: quick-unit quick-race quick-e2e quick-console slow-unit slow-e2e slow-console screenshots
.PHONY: test-nodlib test-once test-cgo test-asm e2e record-release e2e-calibrate test-fuzz fuzz test-arm64

# One run of make installs packages once, so a target names what its later stages need.
test test-slow test-e2e: APT += chromium-headless-shell swtpm nginx-light curl strace
test: deps $(CONSOLE) ## lint and the quick suite: unit tests, the race detector, the main journeys
	@$(MAKE) --no-print-directory -j2 build test-models demo-faces mrz-oracle
	@$(STAGES) quick-unit lint quick-race quick-e2e quick-console

test-slow: deps ## most of the short tests that `make test` leaves out; CI runs both
	@$(STAGES) slow-unit slow-e2e slow-console

# The ONNX Runtime, and the recommended models if the test data or var/models has them. They get a folder of their own, because a node
# turns on what lies beside dlib's models.
.PHONY: test-models
PUBLISHED = $(or $(VIGIE_TESTDATA),../shared/data)/models
TEST_DETECTOR := var/models-test/yunet_n_dynamic.onnx
test-models: $(MODELS) $(RUNTIME) $(if $(wildcard $(PUBLISHED)/yunet var/models/yunet_n_dynamic.onnx),$(TEST_DETECTOR))
$(TEST_DETECTOR): | build $(MODELS) $(RUNTIME)
	@mkdir -p $(@D) && ln -f var/models/* $(@D)
	for model in reid-0095 yunet; do bin/vigie models add $$model --from "$(PUBLISHED)" --to $(@D) || exit 1; done

# `make test-long LONG='long-race test-deb'` runs some of the stages.
LONG ?= long-unit long-cluster long-race long-e2e-a-l long-e2e-rest long-releases test-console test-nodlib test-fuzz sim-short \
  test-install test-deb test-appliance test-debian
test-long: RAPID_SEED = 0
test-long: ## before a release: every test, in stages; it leaves out those that have passed on this commit
	@$(STAGES) --resume $(LONG)

.PHONY: long-unit long-cluster long-race long-e2e-a-l long-e2e-rest long-releases
long-unit: test-asm build test-models models-eval demo-faces mrz-oracle
	@$(GO_TEST) -vet=off -timeout 60m $(call packages,./...,./cluster/...)

long-cluster: deps
	$(GO_TEST) -vet=off -timeout 60m ./cluster/...

long-race: deps $(CONSOLE) models demo-faces
	$(GO_TEST) -vet=off -race -timeout 90m ./cluster/...
	$(SHORT) -race ./index/... ./api/...

# The end-to-end tests are divided by their names. Each stage finds the released programs, whatever a test is called.
LONG_E2E = VIGIE_ALL_PHOTOS=1 VIGIE_RELEASES=$(CURDIR)/var/bench $(E2E) -vet=off -timeout 90m
long-e2e-a-l long-e2e-rest long-releases: build test-models models-eval demo-faces var/vigie-shifted $(RELEASES:%=var/bench/vigie-%)
long-e2e-a-l:
	$(LONG_E2E) -run '^TestE2E[A-L]' -skip 'Release|Upgrade'

long-e2e-rest: $(MIXED_RELEASE)
	$(WITH_MIXED) $(LONG_E2E) -skip '^TestE2E[A-L]|Release|Upgrade'

long-releases:
	$(LONG_E2E) -run 'Release|Upgrade'

# Boots Debian in QEMU and installs from bin/vigie-usb (root). The test has a network of its own, with nothing but loopback.
test-appliance: APT += qemu-system-x86 debootstrap e2fsprogs iproute2 dpkg-dev
test-appliance: deps var/appliance/disk
	$(MAKE) --no-print-directory usb ENCODERS=var/appliance/models FROM="$(or $(FROM),$(PUBLISHED))"
	VIGIE_APPLIANCE=1 $(E2E) -exec 'unshare --net' -vet=off -v -timeout 90m -run '^TestAppliance'

var/appliance/disk: var/appliance/$(lastword $(RELEASES)).deb tools/applianceimage.sh | deps
	tools/applianceimage.sh $(@D) $<

# A release's package, made by its own Makefile from this tree's downloads.
var/appliance/%.deb: | deps $(MODELS) $(RUNTIME) $(FACES)
	@rm -rf $@.src && mkdir -p $@.src/var
	git archive $* | tar -x -C $@.src
	cp -r var/models var/demo-faces $@.src/var
	cd $@.src && $(GO) build -buildvcs=false -ldflags '-s -X main.version=$*' -o bin/vigie ./cmd/vigie
	$(MAKE) --no-print-directory -C $@.src --old-file=release bin/vigie-decode deb 'VERSION=$$(TREE_VERSION)'
	mv $@.src/bin/*.deb $@
	@rm -rf $@.src

lint: ## gofumpt, vet and staticcheck; ESLint and the type checker for the console
	@$(MAKE) --no-print-directory -j2 lint-go lint-console

lint-go: deps $(CONSOLE)
	@out="$$($(GOFUMPT) -l $$(git ls-files '*.go' | grep -v '\.gen\.go$$'))" || exit 1; \
	if [ -n "$$out" ]; then echo "not gofumpt-ed:" $$out; exit 1; fi
	@# vet and staticcheck read cgo files where the build cache first saw them, and that checkout may be gone.
	@out="$$($(GO) vet -tags e2e ./... 2>&1)" && exit 0; if ! grep -q 'raw cgo file' <<<"$$out"; then echo "$$out"; exit 1; fi; \
	echo "*** vet SKIPS its check of cgo calls, whose files another checkout compiled; after 'go clean -cache' it reads them" >&2; \
	$(GO) vet -cgocall=false -tags e2e ./...
	$(GO) vet -tags nodlib ./matcher/face/... ./cmd/vigie
	@out="$$($(STATICCHECK) -tags e2e ./... 2>&1)" && exit 0; if ! grep -q 'raw cgo file' <<<"$$out"; then echo "$$out"; exit 1; fi; \
	echo "*** staticcheck SKIPS the cgo files, which another checkout compiled; after 'go clean -cache' it reads them" >&2; \
	$(STATICCHECK) -tags nodlib,e2e $$($(GO) list ./... | grep -v '/face/\(dlib\|onnx\|jp2\|heif\|pdf\|rows\)') ./cmd/vigie/e2e

lint-console: $(CONSOLE)
	cd $(WEB) && npm run --silent lint && npm run --silent check

quick-unit: deps bin/vigie-decode $(CONSOLE) test-models demo-faces mrz-oracle test-asm
	@$(SHORT) -skip $(call pattern,$(SLOW_UNIT)) $(call packages,./...,$(SLOW_PACKAGES) $(QUICK_RACE))

# The simulation runs its first seeds, two hours of virtual time. Only the folders that hold a slow test are linked again.
slow-unit: deps bin/vigie-decode $(CONSOLE) test-models demo-faces mrz-oracle
	$(SHORT) $(SLOW_PACKAGES)
	$(GO_TEST) -vet=off -run '^TestSimulation$$' ./cluster/sim
	$(SHORT) -run $(call pattern,$(SLOW_UNIT)) \
	  $(sort $(dir $(shell grep -rlw --include='*_test.go' --exclude-dir=node_modules $(SLOW_UNIT:%=-e Test%) .)))

# The second line is a sample of concurrent tests from packages that long-race runs whole.
quick-race: deps
	$(SHORT) -race $(QUICK_RACE)
	$(SHORT) -race -run $(call pattern,ThreeNodes WritesShareEntries IdempotentWriteSurvivesFailover Concurrent) ./cluster ./index/text

quick-e2e: build test-models demo-faces
	$(SHORT_E2E) -run $(call pattern,$(QUICK_E2E))

# The program with a clock that tests can shift. Go knows when it is out of date.
.PHONY: var/vigie-shifted
var/vigie-shifted: $(CONSOLE)
	tools/shifted.sh $@

slow-e2e e2e long-e2e-a-l long-e2e-rest: APT += swtpm nginx-light curl strace
slow-e2e: build test-models demo-faces $(MIXED_RELEASE)
	$(WITH_MIXED) $(SHORT_E2E) -skip $(call pattern,$(QUICK_E2E) $(addprefix E2E,$(LONG_JOURNEYS) $(LONG_CLOCKS)))

quick-console slow-console test-console screenshots: APT += chromium-headless-shell
quick-console: build models demo-faces
	$(BROWSER_TEST) $(call console-files,$(QUICK_CONSOLE))

slow-console: build models demo-faces
	$(BROWSER_TEST) $(filter-out $(call console-files,$(QUICK_CONSOLE) $(LONG_CONSOLE)),$(wildcard $(call console-files,*)))

test-unit: ## lint, and the short unit tests of both suites
	@$(STAGES) lint quick-unit slow-unit
	$(SHORT) $(QUICK_RACE)

test-race-cluster: RACE = ./cluster/...
test-race-search: RACE = ./index/... ./api/...
test-race test-race-cluster test-race-search:
	$(SHORT) -race $(RACE)

test-e2e: deps
	@$(STAGES) quick-e2e slow-e2e test-console

test-console: build models demo-faces ## the console in Chromium against real nodes; VIGIE_SHOTS=FOLDER keeps screenshots
	$(BROWSER_TEST) $(call console-files,*)

# Makes the pictures under docs/ again. All screenshots stay in var/console, with faces blurred.
screenshots: build models demo-faces
	VIGIE_SHOTS=$(CURDIR)/var/console $(BROWSER_TEST) $(call console-files,admin desk stops)
	for name in accuracy console second-line; do cp var/console/docs-$$name.jpg docs/$$name.jpg || exit 1; done

# Each package's tests without cgo and the face engine.
test-nodlib:
	CGO_ENABLED=0 $(GO_TEST) -short -p 4 -timeout 45m -tags nodlib ./...

test-once: test-nodlib
test-cgo: test-unit e2e

# The assembly of the face search must be what its generator makes.
test-asm:
	$(GO) test -C index/face/kernel/asm .

e2e: build test-models demo-faces ## every test that drives the running binary; RUN=PATTERN for some
	$(E2E) -v -timeout 60m -run '$(RUN)'

# Pins what this commit offers and stores in testdata/releases. Run it on the commit of a release.
record-release: build models demo-faces
	$(E2E) -run '^TestRecordRelease$$' -record $(VERSION)
	GOFLAGS=-tags=nodlib $(GO) tool -modfile=tools/apidiff/go.mod apidiff -m -w testdata/releases/$(VERSION)/go-api.zip vigie

# Fits a calibration from VIGIE_TESTDATA's photos and adopts it, which takes minutes.
e2e-calibrate: build models demo-faces
	VIGIE_CALIBRATE=1 $(E2E) -v -timeout 30m -run '^TestCalibrateFromPhotos$$'

# Gives a few thousand made-up inputs to each reader of a partner country's bytes.
test-fuzz:
	@$(MAKE) --no-print-directory fuzz FUZZ=./cluster/feed FUZZTIME=5000x

# Runs every fuzz target for FUZZTIME, or those under FUZZ=./FOLDER.
fuzz:
	@set -e; grep -rlE '^func Fuzz' --include='*_test.go' $(FUZZ) | while read -r f; do \
	  d=$$(dirname $$f); for t in $$(grep -oE '^func Fuzz[A-Za-z0-9_]+' $$f | awk '{print $$2}'); do \
	    echo "== $$d $$t"; $(GO) test -run '^$$' -fuzz "^$$t$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 1x $$d; done; done

# Runs the face index's portable kernels for arm64. The emulator ignores advice about pages, which one test looks for.
test-arm64: APT += qemu-user
test-arm64: deps
	CGO_ENABLED=0 GOARCH=arm64 $(GO) test -tags nodlib -exec qemu-aarch64 -timeout 45m -skip PopulateBringsInThePages ./index/face/...
