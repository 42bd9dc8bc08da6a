import { session } from '../account/session.svelte'

/** A file of the first screen that takes longer to flow, in milliseconds, shows a link of less than about 700 kbit/s. */
const slowFlow = 1000

/**
 * Sets the page in the console's typeface, which the browser then fetches and keeps. On a thin link that could delay a search, so the
 * device's own typeface stays until the screen is first locked. The mark outlasts a reload, whose kept files tell nothing of the link.
 */
export function showTypeface() {
  const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
  if (files.some((file) => file.responseEnd - file.responseStart > slowFlow)) localStorage.setItem('thin', '1')
  const isAtRest = session.phase === 'locked' && ['idle', 'chosen'].includes(session.reason)
  if (localStorage.getItem('thin') && !isAtRest) return
  localStorage.removeItem('thin')
  document.documentElement.classList.remove('plain')
}
