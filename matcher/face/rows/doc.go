// Package rows decodes pictures that are too large to hold: a few rows at a time, into a Canvas that averages them down.
// PNG is read by libpng, progressive JPEG by libjpeg, and TIFF in Go. The libraries are C code that reads untrusted files,
// so a node runs them only in the sandboxed photo process. A build without cgo, or with the tag nodlib, has neither.
package rows
