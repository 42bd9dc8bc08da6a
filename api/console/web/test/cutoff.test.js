// Edge posts and cut-off voters, changes of shift, and a node that is away.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./cutoff.js')
