const password = 'une longue phrase de poste'

/** Signs in for the first time, and chooses a password. Without a login it is the new cluster's administrator. */
export async function signIn(page, home, login = 'admin', oneTime = home.nodes[0].printed.admin_password) {
  await page.getByLabel('Identifiant', { exact: true }).fill(login)
  await page.getByLabel('Mot de passe', { exact: true }).fill(oneTime)
  await page.getByRole('button', { name: 'Se connecter', exact: true }).click()
  await page.getByLabel('Nouveau mot de passe', { exact: true }).fill(password)
  await page.getByLabel('Le nouveau, encore une fois', { exact: true }).fill(password)
  await page.getByRole('button', { name: 'Enregistrer' }).click()
}
