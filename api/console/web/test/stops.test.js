// Several travellers at one post, from the queue to their ends.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./stops.js')
