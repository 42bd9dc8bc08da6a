// Package tamper changes the files of a closed audit log as somebody would who wants an
// event gone. Tests and benchmarks ask audit.Verify to notice each change. It knows the
// files by their description in node/audit/DESIGN.md, not by the code that writes them.
package tamper
