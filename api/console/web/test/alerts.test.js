// When entries alert, as the office sees it and as the desk meets it. The counts need a list that no other test changes.
// size: medium
import { runInBrowser } from './suite.js'
await runInBrowser('./alerts.js')
