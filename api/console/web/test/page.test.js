// Pictures of data pages, and files of chips.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./page.js')
