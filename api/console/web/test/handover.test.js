// From a scan to the printed page.
import { runInBrowser } from './suite.js'

await runInBrowser('./handover.js')
