// Package tpm seals a small secret with a machine's TPM 2.0. It stores nothing in the chip, and changes neither its owner
// nor its settings.
//
// systemd-creds can't do this job. A TPM counts a power cut as a wrong password if an object without the attribute noDA
// was used since its start, and locks after a few (TPM 2.0 Library, part 1, "Non-orderly Shutdown"). The objects here have
// no password to guess and carry noDA, so they count nothing, and open even while the TPM is locked. They are bound to no
// PCR, so that a firmware update can't lock a node out.
package tpm
