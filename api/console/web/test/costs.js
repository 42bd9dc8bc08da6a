/** Has a page accept the questions about the cost of a change. */
export function acceptCosts(page) {
  page.removeListener('dialog', accept)
  page.on('dialog', accept)
}

function accept(dialog) {
  return dialog.message().includes('Continuer quand même') || dialog.type() === 'beforeunload' ? dialog.accept() : dialog.dismiss()
}
