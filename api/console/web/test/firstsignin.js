const password = 'une longue phrase de poste'

/** Signs in as a new cluster's administrator, who must choose a password. */
export async function signIn(page, home) {
  await page.getByLabel('Identifiant', { exact: true }).fill('admin')
  await page.getByLabel('Mot de passe', { exact: true }).fill(home.nodes[0].printed.admin_password)
  await page.getByRole('button', { name: 'Se connecter', exact: true }).click()
  await page.getByLabel('Nouveau mot de passe', { exact: true }).fill(password)
  await page.getByLabel('Le nouveau, encore une fois', { exact: true }).fill(password)
  await page.getByRole('button', { name: 'Enregistrer' }).click()
}
