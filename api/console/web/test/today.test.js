// The page on which supervisors and administrators start, and their navigation.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./today.js')
