package dossier

import (
	"archive/zip"
	"bytes"
	"slices"
)

// Finding says in one word what Inspect has found.
type Finding string

// The findings. Changed includes damage, such as a download that broke off.
const (
	Intact    Finding = "intact"
	Changed   Finding = "changed"
	OtherKind Finding = "other_kind"
	Encrypted Finding = "encrypted"
	TooLarge  Finding = "too_large"
)

// The limits of Inspect in bytes, packed and unpacked. They are below those of Verify, because a node has searches to answer meanwhile.
const (
	maxInspected         = 30 << 20
	maxInspectedUnpacked = 100 << 20
)

// IsEncrypted reports whether a file was encrypted for its recipient.
func IsEncrypted(file []byte) bool { return bytes.HasPrefix(file, []byte("age-encryption.org/")) }

// Inspect runs Verify on a file that may be anything. Only an intact file has a result, whose Authority the caller must compare.
// Verify's error is dropped, since it quotes the file.
func Inspect(file []byte) (Finding, *Verified) {
	isNamed := func(name string) bool { return bytes.Contains(file, []byte(name)) }
	switch {
	case len(file) > maxInspected:
		return TooLarge, nil
	case IsEncrypted(file):
		return Encrypted, nil
	// An archive holds the names of its files as they are, so they show even if it no longer opens.
	case !bytes.Contains(file, []byte("PK\x03\x04")) || !slices.ContainsFunc([]string{signatureFile, caseFile, journalFile}, isNamed):
		return OtherKind, nil
	case unpacksBeyond(file, maxInspectedUnpacked):
		return TooLarge, nil
	}
	v, err := Verify(file)
	if err != nil {
		return Changed, nil
	}
	return Intact, v
}

// unpacksBeyond reports whether the stated sizes of an archive's files exceed room bytes. No file is read beyond its stated size.
func unpacksBeyond(archive []byte, room uint64) bool {
	z, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return false
	}
	for _, f := range z.File {
		if f.UncompressedSize64 > room {
			return true
		}
		room -= f.UncompressedSize64
	}
	return false
}

// ListGaps returns a Trail with only the gaps that the archive states.
func (v *Verified) ListGaps() Trail {
	if v.Journal != nil {
		return Trail{Gaps: v.Journal.listGaps()}
	}
	return Trail{Gaps: v.Hit.listGaps()}
}
