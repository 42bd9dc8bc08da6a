# The Debian package: make deb
name: vigie
arch: amd64
platform: linux
version: ${VERSION}
section: net
priority: optional
maintainer: Vigie maintainers <root@localhost>
description: |
  replicated watchlist for border posts
  Compares travellers with a list of wanted smugglers and traffickers, by face,
  name and document, and answers with ranked, explained leads. A person decides.
# The source is under Apache-2.0, but the program links poppler.
license: GPL-3.0-only
depends: [adduser, libdlib19.1, libopenblas0 | libblas3, liblapack3, libjpeg62-turbo, libopenjp2-7, libheif1, libpng16-16, libtiff6, libpoppler126]
recommends: [ca-certificates]
contents:
  - {src: bin/vigie, dst: /usr/bin/vigie, file_info: {mode: 0755}}
  - {src: var/models/*.dat, dst: /usr/share/vigie/models/, file_info: {mode: 0644}}
  - {src: var/models/libonnxruntime.so.1, dst: /usr/share/vigie/models/libonnxruntime.so.1, file_info: {mode: 0644}}
  - {src: packaging/onnxruntime.copyright, dst: /usr/share/doc/vigie/onnxruntime.copyright, file_info: {mode: 0644}}
  - {src: packaging/vigie.service, dst: /lib/systemd/system/vigie.service, file_info: {mode: 0644}}
  - {src: internal/config/example.yaml, dst: /usr/share/doc/vigie/vigie.yaml, file_info: {mode: 0644}}
  - {src: README.md, dst: /usr/share/doc/vigie/README.md, file_info: {mode: 0644}}
  - {src: docs/guide/*.md, dst: /usr/share/doc/vigie/docs/guide/, file_info: {mode: 0644}}
  - {src: docs/guide/fr/*.md, dst: /usr/share/doc/vigie/docs/guide/fr/, file_info: {mode: 0644}}
  - {src: docs/reference/*.md, dst: /usr/share/doc/vigie/docs/reference/, file_info: {mode: 0644}}
  - {src: PRIVACY.md, dst: /usr/share/doc/vigie/PRIVACY.md, file_info: {mode: 0644}}
  - {src: bin/vigie.cdx.json, dst: /usr/share/doc/vigie/vigie.cdx.json, file_info: {mode: 0644}}
  - {src: SECURITY.md, dst: /usr/share/doc/vigie/SECURITY.md, file_info: {mode: 0644}}
scripts:
  postinstall: packaging/postinst
  preremove: packaging/prerm
  postremove: packaging/postrm
