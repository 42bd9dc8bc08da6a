# The Debian package: make deb
name: vigie
arch: ${ARCH}
platform: linux
version: ${VERSION}
version_schema: none
section: net
priority: optional
maintainer: Vigie maintainers <root@localhost>
description: |
  replicated watchlist for border posts
  Compares travellers with a list of wanted smugglers and traffickers, by face,
  name and document, and answers with ranked, explained leads. A person decides.
# The GPL covers the built vigie-decode alone.
license: Apache-2.0 AND GPL-3.0-only
depends: [adduser, "${LIBRARIES}"]
# OpenBLAS speeds go-face up. systemd needs the two libtss2 packages for a TPM credential that it has made itself.
recommends: [libopenblas0, ca-certificates, bash-completion, libtss2-esys-3.0.2-0, libtss2-rc0]
# make deb lays var/deb out as make install does.
contents:
  - {src: var/deb/usr/bin/vigie, dst: /usr/bin/vigie, file_info: {mode: 0755}}
  - {src: var/deb/usr/bin/vigie-decode, dst: /usr/bin/vigie-decode, file_info: {mode: 0755}}
  - {src: packaging/vigie-run, dst: /usr/sbin/vigie-run, file_info: {mode: 0755}}
  - {src: var/deb/usr/share, dst: /usr/share, type: tree}
  - {src: packaging/copyright, dst: /usr/share/doc/vigie/copyright, file_info: {mode: 0644}}
  - {src: packaging/vigie-run.bash, dst: /usr/share/bash-completion/completions/vigie-run, file_info: {mode: 0644}}
  - {src: ../man1/vigie.1.gz, dst: /usr/share/man/man8/vigie-run.8.gz, type: symlink}
  - {src: vigie.1.gz, dst: /usr/share/man/man1/vigie-decode.1.gz, type: symlink}
  - {src: bin/vigie.cdx.json, dst: /usr/share/doc/vigie/vigie.cdx.json, file_info: {mode: 0644}}
  - {src: packaging/vigie.service, dst: /lib/systemd/system/vigie.service, file_info: {mode: 0644}}
  - {src: packaging/vigie-unseal.socket, dst: /lib/systemd/system/vigie-unseal.socket, file_info: {mode: 0644}}
  - {src: packaging/vigie-unseal@.service, dst: /lib/systemd/system/vigie-unseal@.service, file_info: {mode: 0644}}
scripts:
  preinstall: packaging/preinst
  postinstall: packaging/postinst
  preremove: packaging/prerm
  postremove: packaging/postrm
