// Package audit serves those who supervise the system: the audit log, signed files for authorities, incidents, requests of
// data subjects, decoy entries and statistics.
package audit
