// From a scan to the printed page.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./handover.js')
