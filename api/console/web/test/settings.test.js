// Accounts, imports and the systems that are notified.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./accounts.js', './webhooks.js')
