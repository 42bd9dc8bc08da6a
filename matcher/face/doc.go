// Package face turns a photo into a face sample. Make an Engine with NewEngine, then call Extract for a probe or Enrol for a
// photo that an entry keeps. Every refusal is a *watchlist.FaceError that says in one sentence what to do. DESIGN.md has the
// stages and what a template depends on.
//
// Photos come from strangers. A file is judged by its header first, and then decoded with bounded memory, by a C library or
// by Go code. A node therefore runs the engine in the sandbox of package apart. A decoder's panic becomes a refusal.
package face
