// The auditors' screens.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./oversight.js')
