// The way of a referral, from the officer's screen to the second line and back.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./referral.js')
