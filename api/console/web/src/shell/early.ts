/**
 * Takes the place of the form that the page shows before its scripts are here. What was
 * typed there, and the focus, go over to the sign-in if that is what comes.
 */
export function takeOver(target: HTMLElement, show: () => void) {
  const fields = [...target.querySelectorAll('input')].map(({ id, value }) => ({ id, value }))
  const focus = document.activeElement?.id
  target.replaceChildren()
  show()
  for (const { id, value } of fields) {
    const field = document.getElementById(id)
    if (!(field instanceof HTMLInputElement)) continue
    if (value) {
      field.value = value
      field.dispatchEvent(new Event('input', { bubbles: true }))
    }
    if (id === focus) field.focus()
  }
}
