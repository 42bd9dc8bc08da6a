// A man is met again after his handover.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./bail.js')
