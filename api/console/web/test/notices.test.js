// What the officer is told after a referral, and the leads that are left without one.
import { runInBrowser } from './suite.js'

await runInBrowser('./notices.js')
