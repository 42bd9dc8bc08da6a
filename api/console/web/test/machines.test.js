// Machines and partners.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./machines.js', './theft.js')
