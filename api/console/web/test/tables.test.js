// The office's tables at the size of a country.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./tables.js')
