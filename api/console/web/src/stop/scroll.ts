/** Scrolls to the beginning of a traveller's page. On a phone, whatever stands above it and does not stick leaves the screen. */
export function scrollToTraveller(element: HTMLElement) {
  scrollTo({ top: 0 })
  if (!matchMedia('(max-width: 30rem)').matches) return
  const bars = [...document.querySelectorAll('.bar, .referral-notice')].filter((bar) => getComputedStyle(bar).position === 'sticky')
  const covered = bars.reduce((sum, bar) => sum + bar.getBoundingClientRect().height, 0)
  scrollTo({ top: element.getBoundingClientRect().top - covered - 6 })
}
