// Package config reads Vigie's configuration file. Call Find for the path and Load for the Config, which is plain data
// and safe to read from several goroutines.
//
// The file is strict YAML: one document and no unknown key. Load reports all problems at once, each as FILE:LINE with
// what to do, so that one edit can fix the file.
//
// example.yaml documents every key of a machine with its default and the effect of changing it. A test keeps that file equal to Default.
//
// The other keys are the cluster's Settings, which Rows describes. The file only sets them up: Config.Apply says what is in force, and
// InForce.PlanChange checks a change.
//
// The code in owncert.go reads and checks the certificate that an organisation gives a node's API. Call ReadCertificate.
//
// It cannot know which authorities the tablets trust, so it checks only what holds for all of them.
//
// The code in tpm.go seals a small secret with a machine's TPM 2.0. It stores nothing in the chip, and changes neither its owner nor its
// settings.
//
// systemd-creds can't do this job. A TPM counts a power cut as a wrong password if an object without the attribute noDA
// was used since its start, and locks after a few (TPM 2.0 Library, part 1, "Non-orderly Shutdown"). The objects here have
// no password to guess and carry noDA, so they count nothing, and open even while the TPM is locked. They are bound to no
// PCR, so that a firmware update can't lock a node out.
package config
