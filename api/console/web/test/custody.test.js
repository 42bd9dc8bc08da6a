// One stop on every surface, and its custody.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./custody.js')
