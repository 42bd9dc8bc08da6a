// Old tablets, small screens and thin links.
import { runInBrowser } from './suite.js'

await runInBrowser('./thin.js')
