// The evidence on every screen, a new version, and the menu.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./evidence.js', './upgrade.js')
