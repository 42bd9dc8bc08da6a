# Lint and tests. The Makefile includes this file.
FUZZTIME ?= 30s
FUZZ ?= .
# Property tests draw the same cases in every run; at 0, as in test-long, they draw new ones.
export RAPID_SEED ?= 2026

.PHONY: test test-long lint test-unit test-race test-race-cluster test-race-search test-e2e test-console test-nodlib test-once
.PHONY: test-cgo test-asm e2e record-release e2e-calibrate test-fuzz fuzz test-arm64

# The stages run one after another, also under -j: the race detector beside real processes starves their timeouts.
test: ## what CI runs: test-unit, test-race, test-e2e
	@$(MAKE) --no-print-directory -j1 test-unit test-race test-e2e

test-long: RAPID_SEED = 0
test-long: test-asm test-fuzz build models demo-faces mrz-oracle ## before a release: every test, also those that -short skips or shortens
	$(GO) test -timeout 60m ./...
	$(GO) test -race -timeout 90m ./cluster/...
	$(E2E) -timeout 60m
	@$(MAKE) --no-print-directory -j1 test-nodlib sim-short test-console test-install test-deb

lint: deps $(CONSOLE) ## gofumpt, vet and staticcheck; ESLint and the type checker for the console
	@out="$$($(TOOL) gofumpt -l $$(git ls-files '*.go' | grep -v '\.gen\.go$$'))"; if [ -n "$$out" ]; then echo "not gofumpt-ed:" $$out; exit 1; fi
	@# vet and staticcheck read cgo files where the build cache first saw them, and that checkout may be gone.
	@out="$$($(GO) vet -tags e2e ./... 2>&1)" && exit 0; if ! grep -q 'raw cgo file' <<<"$$out"; then echo "$$out"; exit 1; fi; \
	echo "*** vet SKIPS its check of cgo calls, whose files another checkout compiled; after 'go clean -cache' it reads them" >&2; \
	$(GO) vet -cgocall=false -tags e2e ./...
	$(GO) vet -tags nodlib ./matcher/face/... ./cmd/vigie
	@out="$$($(TOOL) staticcheck -tags e2e ./... 2>&1)" && exit 0; if ! grep -q 'raw cgo file' <<<"$$out"; then echo "$$out"; exit 1; fi; \
	echo "*** staticcheck SKIPS the cgo files, which another checkout compiled; after 'go clean -cache' it reads them" >&2; \
	$(TOOL) staticcheck -tags nodlib,e2e $$($(GO) list ./... | grep -v '/face/\(dlib\|onnx\|jp2\|heif\|pdf\|rows\)') ./cmd/vigie/e2e
	cd $(WEB) && npm run --silent lint && npm run --silent check

# test-race runs every short test of these packages, so test-unit leaves them out.
RACE_ONLY := ^vigie/(api|cluster|cluster/(internal/.*|audit|backup|feedpull|feedserve|fsck|transfer|transport))$$
# Many packages wait for nodes and leave the cores idle, so several run at a time even on two cores.
test-unit: lint models demo-faces mrz-oracle test-asm ## lint, and the packages' tests with -short
	$(GO) test -short -p 3 -timeout 30m $$($(GO) list ./... | grep -vE '$(RACE_ONLY)')

# The roots of cluster and api take longest and mostly wait, so they start first and the other packages run beside them.
test-race: ## cluster, index and api with -short, under the race detector
test-race: RACE = ./cluster ./api ./cluster/... ./index/... ./api/...
test-race-cluster: RACE = ./cluster/...
test-race-search: RACE = ./index/... ./api/...
test-race test-race-cluster test-race-search:
	$(GO) test -short -race -p 3 -timeout 30m $(RACE)

test-e2e: build models demo-faces ## the built program with -short: real nodes, then the console
	$(E2E) -short -timeout 30m
	@$(MAKE) --no-print-directory test-console

test-console: APT += chromium
test-console: build models demo-faces ## the console in Debian's Chromium against real nodes; pictures in var/console
	node --test --test-concurrency=3 $(WEB)/test/*.test.js

test-nodlib: ## each package's tests without cgo and the face engine
	CGO_ENABLED=0 $(GO) test -short -p 4 -timeout 45m -tags nodlib ./...

test-once: test-nodlib
test-cgo: test-unit e2e

test-asm: ## the assembly of the face search is what its generator makes
	$(GO) test -C index/face/kernel/asm .

e2e: build models demo-faces ## every test that drives the running binary; RUN=PATTERN for some
	$(E2E) -v -timeout 60m -run '$(RUN)'

record-release: build models demo-faces ## pin what this commit offers and stores, in testdata/releases; for the commit of a release
	$(E2E) -run '^TestRecordRelease$$' -record $(VERSION)
	GOFLAGS=-tags=nodlib $(GO) tool -modfile=tools/apidiff/go.mod apidiff -m -w testdata/releases/$(VERSION)/go-api.zip vigie

e2e-calibrate: build models demo-faces ## a calibration fitted from VIGIE_TESTDATA's photos and adopted: minutes
	VIGIE_CALIBRATE=1 $(E2E) -v -timeout 30m -run '^TestCalibrateFromPhotos$$'

test-fuzz: ## what reads a partner country's bytes, with a few thousand made-up ones each
	@$(MAKE) --no-print-directory fuzz FUZZ=./cluster/feed FUZZTIME=5000x

fuzz: ## every fuzz target for FUZZTIME each, FUZZ=./FOLDER for some
	@set -e; grep -rlE '^func Fuzz' --include='*_test.go' $(FUZZ) | while read -r f; do \
	  d=$$(dirname $$f); for t in $$(grep -oE '^func Fuzz[A-Za-z0-9_]+' $$f | awk '{print $$2}'); do \
	    echo "== $$d $$t"; $(GO) test -run '^$$' -fuzz "^$$t$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 1x $$d; done; done

# The emulator ignores advice about pages, which one test looks for.
test-arm64: APT += qemu-user
test-arm64: deps ## the face index built for arm64, under an emulator: the portable kernels
	CGO_ENABLED=0 GOARCH=arm64 $(GO) test -tags nodlib -exec qemu-aarch64 -timeout 45m -skip PopulateBringsInThePages ./index/face/...
