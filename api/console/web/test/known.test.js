// Pages say only what is known.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./known.js')
