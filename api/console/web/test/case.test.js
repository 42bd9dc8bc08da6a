// Orders and tasks that follow from a wanted person's whole case.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./case.js')
