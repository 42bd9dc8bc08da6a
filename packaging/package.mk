# The Debian package, the USB stick and the container image. The Makefile includes this file.
.PHONY: deb usb image var/arm64/bin/vigie

# ARCH=arm64 cross-builds on amd64.
HOST_ARCH := $(shell dpkg --print-architecture 2>/dev/null)
ARCH = $(HOST_ARCH)
IS_CROSS = $(filter-out $(HOST_ARCH),$(ARCH))
ifneq ($(filter-out arm64,$(IS_CROSS)),)
$(error ARCH is '$(ARCH)': give arm64, or leave it out to build for this machine)
endif

SYSROOT := $(CURDIR)/var/arm64/sysroot
SYSROOT_LIBS := $(SYSROOT)/usr/lib/aarch64-linux-gnu
CROSS_APT := g++-aarch64-linux-gnu qemu-user
# The compiler finds the libraries itself. If pkg-config named their folder, Go would refuse the linker script libc.so in it.
CROSS_ENV = VIGIE_CXX=$(SYSROOT)/g++ PKG_CONFIG_SYSROOT_DIR=$(SYSROOT) PKG_CONFIG_SYSTEM_LIBRARY_PATH=$(SYSROOT_LIBS) \
  PKG_CONFIG_LIBDIR=$(SYSROOT_LIBS)/pkgconfig:$(SYSROOT)/usr/share/pkgconfig
EMULATE_ARM64 = qemu-aarch64 -L $(SYSROOT)

# Debian's libraries for arm64, in a folder. This machine's own packages stay as they are.
var/arm64/sysroot/g++: tools/sysroot.sh | deps
	tools/sysroot.sh $(@D) $(filter lib%,$(APT))

CROSS_GO = $(CROSS_ENV) CC=$(SYSROOT)/gcc CGO_ENABLED=1 GOARCH=arm64 $(GO)
var/arm64/bin/vigie: console var/arm64/sysroot/g++
	$(CROSS_GO) build -ldflags '-s $(LDFLAGS)' -o $@ ./cmd/vigie

var/arm64/bin/vigie-decode: $(wildcard cmd/vigie-decode/*) var/arm64/sysroot/g++
	@mkdir -p $(@D)
	export $(CROSS_ENV) && $(COMPILE_DECODER)

# Between releases the commit's time follows the number, so that apt takes a later build for an upgrade.
NUMBER = $(firstword $(subst -, ,$(subst +, ,$(VERSION))))
STAMP = $(shell TZ=UTC git log -1 --format=%cd.%h --date=format-local:%Y%m%d%H%M)
DEB_VERSION = $(NUMBER:v%=%)$(if $(filter-out $(NUMBER),$(VERSION)),+$(STAMP))
WARN_OF_MODELS = for model in $(RECOMMENDED); do [ -f var/deb/usr/share/vigie/models/$$model ] || \
  echo "*** The package LACKS the recommended $$model, and misses more faces. Build it again with internet, or FROM=DIR." >&2; done
PACKAGED = $(addprefix $(if $(IS_CROSS),var/arm64/)bin/,vigie vigie-decode)
CROSS_SHLIBDEPS = CC=aarch64-linux-gnu-gcc dpkg-architecture -aarm64 -c dpkg-shlibdeps -S$(SYSROOT) -l$(SYSROOT_LIBS)
SHLIBDEPS = $(if $(IS_CROSS),$(CROSS_SHLIBDEPS),dpkg-shlibdeps -l/usr/lib/$$($(DEBIAN_CXX) -print-multiarch))

# The package must run on a bare Debian, whose C++ library is older than what a newer compiler asks for.
DEBIAN_CXX := /usr/bin/g++
deb: VIGIE_CXX = $(DEBIAN_CXX)
# A cross-build also needs this machine's program, which converts the models and writes the completions.
deb: APT += dpkg-dev $(if $(IS_CROSS),$(CROSS_APT))
deb: release $(if $(IS_CROSS),$(PACKAGED) var/arm64/libonnxruntime.so.1) ## bin/vigie_VERSION_ARCH.deb; ARCH=arm64 cross-builds it
	@rm -rf bin/*.deb var/deb
	@$(MAKE) --no-print-directory --old-file=build install-data DESTDIR=var/deb PREFIX=/usr
	install -D -m 0755 -t var/deb/usr/bin $(PACKAGED)
	$(if $(IS_CROSS),install -m 0644 var/arm64/libonnxruntime.so.1 var/deb/usr/share/vigie/models)
	gzip -9n <CHANGELOG.md >var/deb/usr/share/doc/vigie/changelog.gz
	$(if $(IS_CROSS),$(EMULATE_ARM64)) var/deb/usr/bin/vigie version --sbom >bin/vigie.cdx.json
	@# dpkg-shlibdeps names the packages of the libraries that this build links. It insists on a control file.
	@mkdir var/deb/debian && : >var/deb/debian/control
	cd var/deb && $(SHLIBDEPS) -Tdepends usr/bin/* 2>log || { cat log >&2; exit 1; }
	VERSION='$(DEB_VERSION)' ARCH=$(ARCH) LIBRARIES="$$(sed 's/^shlibs:Depends=//' var/deb/depends)" \
	  $(GO) tool -modfile=tools/deb/go.mod nfpm package -f packaging/nfpm.yaml -p deb -t bin/
	@$(WARN_OF_MODELS)

usb: deb ## bin/vigie-usb: the package and Debian's libraries, to install or upgrade without a link
	tools/usb.sh bin/*.deb bin/vigie-usb
	@$(WARN_OF_MODELS)

# The image is this machine's Debian with what the stick installs, so the build needs no registry.
image: APT += buildah mmdebstrap
image: usb ## bin/vigie-image.tar: a container image for 'podman load' or 'docker load' (root)
	$(if $(IS_CROSS),$(error The image is not cross-built: run 'make image' on an arm64 machine))
	tools/image.sh bin/vigie-usb '$(DEB_VERSION)' bin/vigie-image.tar
	@$(WARN_OF_MODELS)
