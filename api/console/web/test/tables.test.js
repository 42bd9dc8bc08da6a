// The office's tables at the size of a country.
import { runInBrowser } from './suite.js'

await runInBrowser('./tables.js')
