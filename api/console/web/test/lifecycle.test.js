// The life of an alert, from the scan to its end.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./lifecycle.js')
