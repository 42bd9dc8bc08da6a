// The second line's queue and records, and edits that meet.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./queue.js', './edits.js')
