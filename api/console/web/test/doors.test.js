// Idle sessions, last sign-ins, and keys that outlive their makers.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./doors.js')
