// Package jp2 decodes JPEG 2000, the format of most portraits on the chips of travel documents.
// Call ReadHeader to judge a file in plain Go, then Decode, which runs OpenJPEG.
//
// Both JP2 files and bare codestreams are read. Without cgo, or with the build tag nodlib, Decode
// fails with ErrAbsent. A node calls Decode only in its sandboxed photo process.
package jp2
