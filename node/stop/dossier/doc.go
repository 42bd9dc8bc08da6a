// Package dossier writes and verifies the documents that authorities ask for. Pack and PackJournal write signed files
// for a court, and Verify checks such a file offline. PrivacyPage, PublicPage and LetterPage render the pages for the
// data protection authority, the public, and a person who asks about their data. All pages are in French.
//
// A file for a court is a ZIP archive. Its manifest.json lists every other file by SHA-256 and is signed by the node
// that made the archive. Each audit event comes with a proof that it was in its node's log, against checkpoints that
// the other nodes confirm by their signatures.
package dossier
