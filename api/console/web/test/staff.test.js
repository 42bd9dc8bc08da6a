// The staff sheet on the accounts page.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./staff.js')
