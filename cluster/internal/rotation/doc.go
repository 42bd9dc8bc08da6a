// Package rotation replaces a running node's keys and the cluster's certificate authority.
//
// Fill in a Service, call Register, and keep RunNodeKey, RunClusterKey and RunCertificate going. RotateNodeKey,
// RotateClusterKey, RotateTLSKey and RotateAuthority only begin a rotation. The loops finish it, also after a
// restart, and Keys and Authority report the progress. A new key is always stored before it is used.
package rotation
