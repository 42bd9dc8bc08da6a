// The staff sheet on the accounts page.
import { runInBrowser } from './suite.js'

await runInBrowser('./staff.js')
