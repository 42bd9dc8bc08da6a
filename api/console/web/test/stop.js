// Finds the parts of the second line's queue and of a stop's page, in French.

/** The verdicts' buttons, at the desk and at the second line. */
export const same = /^Même personne$/
export const another = /^Autre personne$/

export const findRow = (page, hasText) =>
  page.getByRole('region', { name: /deuxième ligne/i }).getByRole('listitem').getByRole('link').filter({ hasText })
export const findStop = (page) => page.getByRole('article')
export const findBanner = (page, hasText) => findStop(page).getByRole('alert').filter({ has: page.getByRole('heading'), hasText })
export const findVerdict = (page, hasText) => page.getByRole('list', { name: 'Verdicts' }).getByRole('listitem').filter({ hasText })
export const openTab = (page, name) => page.getByRole('tab', { name }).click()

export async function chooseInMenu(page, name) {
  await page.getByRole('button', { name: 'Autres actions' }).click()
  await page.getByRole('menuitem', { name }).click()
}

/** Unfolds the line that tells of another traveller above a result. */
export const unfoldNotice = (page, name) => page.getByRole('complementary').getByRole('button', { name, expanded: false }).click()
