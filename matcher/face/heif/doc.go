// Package heif reads the primary picture of a HEIC or AVIF file (ISO/IEC 23008-12).
//
// Go code reads the container, and libheif decodes one tile at a time. Debian 12's libheif can't be given the whole file:
// it holds several copies of the picture, 144 MB each for a phone's 48 megapixels. It gets each tile as a file of its
// own instead, which also keeps metadata, previews and gain maps away from it.
//
// libheif is C++ that reads untrusted bytes, so a node runs it only in the sandboxed photo process. A build without cgo,
// or with the tag nodlib, reads the container alone. Errors are those of package rows.
package heif
