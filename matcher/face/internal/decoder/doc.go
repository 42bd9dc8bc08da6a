// Package decoder has the program vigie-decode turn PDF pages and TIFF files into pixels. Call Run for each file. A process
// that is about to lose the right to start programs calls Reserve first.
//
// The program is looked for beside the running one, then on PATH. cmd/vigie-decode/decode.h describes the protocol.
package decoder
