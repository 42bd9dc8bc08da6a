package seal

import (
	"encoding/base64"
	"encoding/hex"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Protection says what stands between a thief and a node's key files.
type Protection string

// The kinds of protection, from the weakest to the strongest.
const (
	// ProtectionBare means that nothing seals a key file.
	ProtectionBare Protection = "bare"
	// ProtectionDisk means that a credential seals the key files, and that its own key is a file of the machine.
	ProtectionDisk Protection = "same_disk"
	// ProtectionUnknown means that a credential seals the key files, and that this process can't see how it is kept.
	ProtectionUnknown Protection = "unknown"
	// ProtectionTPM means that a credential seals the key files, and that only the machine's TPM opens it.
	ProtectionTPM Protection = "tpm"
)

// Advice returns one sentence on what the protection is worth, and what to do about it.
func (p Protection) Advice() string {
	const manual = `see "Seal the key files" in the operations manual`
	switch p {
	case ProtectionTPM:
		return "the key files are sealed by this machine's TPM, which protects a disk that is taken out, " +
			"but not a machine that is stolen whole: for that, encrypt the disks with a passphrase"
	case ProtectionDisk:
		return "the key files are sealed without a TPM, by a secret on this machine's own disk, " +
			"so whoever steals it can read the data: " + manual
	case ProtectionUnknown:
		return "the key files are sealed by a credential, which protects a stolen disk only if a TPM or another machine keeps it: " +
			"with the package, run 'vigie-run doctor' as root to find out"
	}
	return "the key files are not sealed, so whoever steals this machine or their disk can read the data: " + manual
}

// AuditBeforeFile returns the path of the key that opens the audit log from before a restore.
func AuditBeforeFile(nodeKeyFile string) string {
	return filepath.Join(filepath.Dir(nodeKeyFile), "audit-before.key")
}

// Files lists a node's key files: the node's, the cluster's and, after a restore, that of the earlier audit log.
func Files(nodeKeyFile, clusterKeyFile string) []string {
	files := []string{nodeKeyFile, clusterKeyFile}
	if _, err := os.Lstat(AuditBeforeFile(nodeKeyFile)); err == nil {
		files = append(files, AuditBeforeFile(nodeKeyFile))
	}
	return files
}

// Inspect returns the weakest protection among a node's key files. It opens no key and needs no credential. It fails if
// a key file is missing or unreadable.
func Inspect(nodeKeyFile, clusterKeyFile string) (Protection, error) {
	order := []Protection{ProtectionBare, ProtectionDisk, ProtectionUnknown, ProtectionTPM}
	weakest := len(order) - 1
	for _, path := range Files(nodeKeyFile, clusterKeyFile) {
		b, err := os.ReadFile(path)
		if err != nil {
			return "", err
		}
		p := ProtectionBare
		if source, _ := wrapped(b); source != Bare {
			_, name, _ := strings.Cut(source, ":")
			p = inspectCredential(filepath.Base(name))
		}
		weakest = min(weakest, slices.Index(order, p))
	}
	return order[weakest], nil
}

// credentialKinds maps the id that begins an encrypted credential to what it is encrypted with. The ids are the
// constants CRED_AES256_GCM_BY_* in systemd's src/shared/creds-util.h.
var credentialKinds = map[string]Protection{
	"5a1c6a86df9d4096b1d5a65e0862f19a": ProtectionDisk, // HOST
	"058469daf6f54324800549da0f8ea2fb": ProtectionDisk, // NULL
	"0c7cc07b117645919c4b0bea08bc20fe": ProtectionTPM,  // TPM2_HMAC
	"faf7eb9341e3412ca1a436f95a29362f": ProtectionTPM,  // TPM2_HMAC_WITH_PK
	"93a894094874449090caf2fc93cab553": ProtectionTPM,  // HOST_AND_TPM2_HMAC
	"af4950a849134eb1a73846304ff30c05": ProtectionTPM,  // HOST_AND_TPM2_HMAC_WITH_PK
}

// inspectCredential reads the header of a credential in its encrypted form. Only root may read systemd's store, so the
// package hands the service a copy as the credential NAME.encrypted.
func inspectCredential(name string) Protection {
	places := []string{filepath.Join("/etc/credstore.encrypted", name)}
	if dir := os.Getenv("CREDENTIALS_DIRECTORY"); dir != "" {
		places = slices.Insert(places, 0, filepath.Join(dir, name+".encrypted"))
	}
	for _, path := range places {
		text, err := os.ReadFile(path)
		if err != nil {
			continue
		}
		if strings.HasPrefix(string(text), "-----BEGIN VIGIE TPM ") { // vigie-run has sealed it, and not systemd.
			return ProtectionTPM
		}
		const idSize = 16
		if b, err := base64.StdEncoding.DecodeString(string(text)); err == nil && len(b) >= idSize {
			if p, known := credentialKinds[hex.EncodeToString(b[:idSize])]; known {
				return p
			}
		}
		break
	}
	return ProtectionUnknown
}
