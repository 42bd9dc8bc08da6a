// Pictures of data pages, and files of chips.
import { runInBrowser } from './suite.js'

await runInBrowser('./page.js')
