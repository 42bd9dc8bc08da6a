// The export of the list, from the form to the notice that another administrator sees, and the check of stored photos.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./export.js', './stored.js')
