// Finds the parts of a wanted person's page and of Today, in French.
import { chooseInMenu, openTab } from './stop.js'

/** Chooses an act in the page's menu, by the beginning of its name. */
export const act = (page, name) => chooseInMenu(page, new RegExp(`^${name}`))
export const findStatus = (page, name) => page.locator('header.person').getByText(name, { exact: true })
export const findHappenings = (page) => page.getByRole('list', { name: 'Ce qui est arrivé' }).getByRole('listitem')
export const findChanges = (page) => page.getByRole('region', { name: /^Historique/ }).getByRole('listitem')
export const findTasks = (page) => page.getByRole('region', { name: 'À faire' })
export const openList = (page) => page.getByRole('navigation').getByRole('link', { name: 'Personnes', exact: true }).click()

/** Opens the form of one tab. */
export async function editTab(page, name) {
  await openTab(page, name)
  await page.getByRole('tab', { name, selected: true }).waitFor()
  await page.getByRole('tabpanel').getByRole('link', { name: /^(Modifier|Ajouter)$/ }).click()
}
