// The staff sheet on the accounts page, and the lock of a new member's screen.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./staff.js', './lock.js')
