// A warrant, from the form to the auditor.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./findable.js', './warrant.js')
