// Package abuse notices accounts that look through the list: by how many entries they are
// shown in a day, how often they search, and by entries that nobody has business with. It
// counts what the audit log records, and so from the log again after a restart.
//
// Border checks and the second line's queue are counted apart from browsing. Both are noticed
// beyond the same limits; far beyond them browsing is stopped, until an administrator lifts that.
package abuse
