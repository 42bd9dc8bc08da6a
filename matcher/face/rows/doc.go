// Package rows decodes pictures that are too large to hold: a few rows at a time, into a Canvas that averages them down.
// PNG is read by libpng and progressive JPEG by libjpeg. They are C code that reads untrusted files, so a node runs them only
// in the sandboxed photo process; a build without cgo, or with the tag nodlib, has neither. The program vigie-decode reads TIFF.
package rows
