// Idle sessions, last sign-ins, and keys that outlive their makers.
import { runInBrowser } from './suite.js'

await runInBrowser('./doors.js')
