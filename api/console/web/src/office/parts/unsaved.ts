/** Has the browser ask before a reload or a closed tab drops what is typed, on whatever screen the person is by then. */
export function warnBeforeUnload(hasUnsaved: () => boolean) {
  addEventListener('beforeunload', (e) => {
    if (!hasUnsaved()) return
    e.preventDefault()
    e.returnValue = 'unsaved' // Chrome before version 119 asks only with this.
  })
}
