// Old tablets, small screens and thin links.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./thin.js')
