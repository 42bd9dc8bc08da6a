// The auditor's search of all logs, and the office's screens on a phone and a laptop.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./noted.js', './everyday.js', './audit.js')
