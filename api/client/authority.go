package client

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
)

// AuthorityProtocol returns the ALPN name by which a client says that it trusts the authority with a key identifier. A node that
// also has an organisation's certificate then shows the cluster's. The name is never negotiated.
func AuthorityProtocol(keyID []byte) string {
	sum := sha256.Sum256(keyID)
	return "vigie-ca/" + hex.EncodeToString(sum[:4])
}

// listProtocols returns the ALPN names of a client that trusts the authorities of a PEM file.
func listProtocols(authorities []byte) []string {
	const maxProtocols = 6
	names := []string{"h2", "http/1.1"}
	for block, rest := pem.Decode(authorities); block != nil && len(names) < maxProtocols; block, rest = pem.Decode(rest) {
		if cert, err := x509.ParseCertificate(block.Bytes); err == nil {
			names = append(names, AuthorityProtocol(cert.SubjectKeyId))
		}
	}
	return names
}
