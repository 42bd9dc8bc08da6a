const dayLength = 86_400_000

/** The day so many days before an instant, as YYYY-MM-DD. */
export const findDay = (now: number, daysBefore = 0) => new Date(now - daysBefore * dayLength).toISOString().slice(0, 10)

/** The period from the beginning of one day to the end of another. */
export function spanDays(first: string, last: string) {
  const end = Date.parse(last) + dayLength
  return { since: first && `${first}T00:00:00Z`, until: end ? new Date(end).toISOString() : undefined }
}
