/** Milliseconds after which a node's list is stale. */
export const maxListAge = 60_000

/** Seconds after which a daily backup has failed twice. */
export const maxBackupAge = 48 * 3600
