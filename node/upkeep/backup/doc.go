// Package backup writes the whole state of a cluster into one encrypted file, reads it
// back, and proves that it can be restored.
//
// Service does that by itself. The leader makes a backup each night, in its own folder, and sends it to a Destination: a folder, SFTP
// or S3. The replicated command.BackupState tells the next leader what is done. Every node deletes the old files of its own folder.
//
// A backup is made of one node, running (Server) or stopped: the registry of one
// moment, the blobs that it refers to, and the node's audit logs. The file is an age
// file (age-encryption.org/v1, X25519 recipients), so that the machine that makes
// backups can't read them; inside is a tar:
//
//	manifest.json        format, whose backup it is, index, state hash, counts, the key
//	                     of the state
//	state/000000 …       a snapshot (package snapshot) in pieces of 1 MiB
//	blob/<sha256>        each blob, in plain: age seals it
//	audit/<file>         the files of the audit log as they lie, sealed
//	audit/audit-before/  on a restored node, the log before, with its own predecessor inside
//	audit/node.key       the key that opens them all
//
// age tells a changed bit and a cut end; the snapshot, each blob's name and the audit
// chain are checked besides. Verify restores everything into a temporary folder. A
// restored cluster is a new one: see cluster.Restore for what is taken over.
package backup
