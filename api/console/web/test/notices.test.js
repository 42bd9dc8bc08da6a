// What the officer is told after a referral, and the leads that are left without one.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./notices.js')
