// The desk on a small phone: typing, second taps, warnings and killed tabs.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./counter.js')
