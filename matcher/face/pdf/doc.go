// Package pdf draws the scanned page of a PDF with poppler.
//
// The page is drawn as a viewer would, so strips, layers, masks and rotation come out right, but without its text: fonts
// are no part of a scan. The drawing covers the page's pictures, at their own resolution. A file in which several pages
// have pictures is refused, since any choice might be the wrong person.
//
// poppler is C++ that reads untrusted bytes, so a node runs it only in the sandboxed photo process. A build without cgo,
// or with the tag nodlib, reads no PDF. Errors are those of package rows.
package pdf
