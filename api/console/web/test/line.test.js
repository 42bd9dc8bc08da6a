// The tablet on a bad link, and the second line.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./tablet.js', './second.js')
