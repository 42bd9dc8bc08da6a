// The export of the list, from the form to the file and to the notice that another administrator sees.
import { runInBrowser } from './suite.js'

await runInBrowser('./export.js')
