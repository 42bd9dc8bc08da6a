// The steps of an import, and the node's questions about a list.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./imports.js')
