// Package plaintext keeps people's texts from driving whatever shows them. Refuse new input with Find, and pass what is
// stored, or comes from a partner, through Neutralise or EscapeJSON on its way out.
//
// The characters concerned are the control characters, but for tabs and line breaks, and the bidirectional embeddings,
// overrides and isolates of UAX #9. Direction marks and the zero-width joiner and non-joiner, which Arabic script and
// N'Ko need, are ordinary text.
package plaintext
