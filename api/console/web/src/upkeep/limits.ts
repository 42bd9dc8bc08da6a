/** Seconds after which a daily backup has failed twice. */
export const maxBackupAge = 48 * 3600
