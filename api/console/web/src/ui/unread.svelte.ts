/** How long buttons ignore taps after the screen has changed under the finger, in milliseconds. */
const readingTime = 1000

/** Keeps a second tap from acting on what the first brought up. The time starts anew whenever what watch reads changes. */
export function guardUnread(watch: () => unknown) {
  const guard = $state({
    isActive: true,
    stopTap(e: Event) {
      if (!guard.isActive) return
      e.stopPropagation()
      e.preventDefault() // A link would still be followed.
    },
  })
  $effect.pre(() => {
    watch()
    guard.isActive = true
    const timer = setTimeout(() => (guard.isActive = false), readingTime)
    return () => clearTimeout(timer)
  })
  return guard
}
