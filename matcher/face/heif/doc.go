// Package heif reads the primary picture of a HEIC or AVIF file (ISO/IEC 23008-12). Call ReadHeader, judge the size and
// the memory, then call Decode.
//
// Go code reads the container. libde265 or dav1d decodes one tile at a time, so a phone's 48 megapixels are never held
// whole, and metadata, previews and gain maps never reach a codec.
//
// The codecs are C and C++ that read untrusted bytes, so a node runs them only in the sandboxed photo process. A build
// without cgo, or with the tag nodlib, reads the container alone. Errors are those of package rows.
package heif
