# The stages of test-long that try other machines and services. The Makefile includes this file. All but test-keycloak need root.
.PHONY: test-image test-atom test-arm64 test-keycloak var/platforms/templates.json

test-image: APT += podman runc slirp4netns iproute2
test-image: deps demo-faces
	$(MAKE_PACKAGED) image
	VIGIE_IMAGE=$(CURDIR)/bin/vigie-image.tar $(E2E_ISOLATED) -run '^TestImage'

var/platforms/%/disk: tools/applianceimage.sh | deps
	tools/applianceimage.sh $(@D) $*

# This machine writes the templates, and the emulated ones compare theirs with them.
COMPARE_TEMPLATES = test ./node/search -count=1 -v -timeout 60m -run MachinesAgree
TEMPLATES = -templates $(CURDIR)/var/platforms/templates.json
var/platforms/templates.json: test-models demo-faces
	@mkdir -p $(@D) && rm -f $@
	$(GO) $(COMPARE_TEMPLATES) $(TEMPLATES) -models $(CURDIR)/var/models-test

# This machine's environment may force OpenBLAS to use AVX.
EMULATE_ATOM := qemu-x86_64 -cpu Denverton -U OPENBLAS_CORETYPE
EMULATOR_APT := qemu-user debootstrap e2fsprogs iproute2 dpkg-dev
test-atom: APT += $(EMULATOR_APT) qemu-system-x86
test-atom: deps var/platforms/amd64/disk var/platforms/templates.json
	$(GO) $(COMPARE_TEMPLATES) -exec '$(EMULATE_ATOM)' $(TEMPLATES) -models $(CURDIR)/var/models-test
	$(MAKE_PACKAGED) usb
	VIGIE_APPLIANCE=atom $(E2E_ISOLATED) -run '^TestEmulated'

# The emulator ignores advice about pages, which one test of the face index looks for.
test-arm64: APT += $(EMULATOR_APT) $(CROSS_APT) qemu-system-arm qemu-user-static ipxe-qemu
test-arm64: deps var/platforms/arm64/disk var/platforms/templates.json
	CGO_ENABLED=0 GOARCH=arm64 VIGIE_TEST_SIZE=small \
	  $(GO) test -short -tags nodlib -exec qemu-aarch64 -timeout 45m -skip PopulateBringsInThePages ./index/face/...
	$(MAKE_PACKAGED) usb ARCH=arm64
	$(CROSS_GO) $(COMPARE_TEMPLATES) -exec '$(EMULATE_ARM64)' $(TEMPLATES) -models $(CURDIR)/var/deb/usr/share/vigie/models
	VIGIE_APPLIANCE=arm64 $(E2E_ISOLATED) -run '^TestEmulated'

KEYCLOAK ?= var/keycloak
test-keycloak: APT += default-jre-headless
test-keycloak: build
	@[ -x "$(KEYCLOAK)/bin/kc.sh" ] || { echo "$@ needs Keycloak 26: unpack it into var/keycloak, or give KEYCLOAK=DIR" >&2; exit 1; }
	VIGIE_KEYCLOAK=$(abspath $(KEYCLOAK)) $(E2E) -vet=off -v -timeout 30m -run '^TestKeycloak'

# Exim is unpacked and never installed, so that no service starts and the machine's own mail server stays. These are its libraries.
.PHONY: test-mail
test-mail: APT += libnss-wrapper libidn12 libnsl2 $(shell apt-cache depends exim4-daemon-light | grep -o 'libgnutls-dane[0-9a-z]*')
test-mail: deps bin/vigie-test var/exim/usr/sbin/exim4
	VIGIE_TEST_SIZE=large VIGIE_EXIM=$(CURDIR)/var/exim/usr/sbin/exim4 $(E2E) -vet=off -v -run '^TestExim'

var/exim/usr/sbin/exim4: | deps
	rm -rf var/exim && mkdir -p var/exim
	cd var/exim && apt-get download -qq exim4-daemon-light && dpkg-deb -x *.deb .
