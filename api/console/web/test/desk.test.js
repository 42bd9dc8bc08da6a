// The officer's way from the sign-in to a lead.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./officer.js')
