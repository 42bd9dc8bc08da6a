// Package durable writes files so that a crash leaves the old content or the new, never a part.
// Call WriteFile or Write for a whole file, and SyncDir after making, renaming or removing a name.
package durable
