// The tablet on a bad link, and the second line.
import { runInBrowser } from './suite.js'

await runInBrowser('./tablet.js', './second.js')
