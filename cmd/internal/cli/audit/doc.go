// Package audit builds the commands for auditors and data protection officers: audit, dossier, incident, request
// and statistics. Add the result of AuditCmd and its siblings to the root command.
package audit
