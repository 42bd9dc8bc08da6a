// A warrant, from the form to the auditor.
import { runInBrowser } from './suite.js'

await runInBrowser('./warrant.js')
