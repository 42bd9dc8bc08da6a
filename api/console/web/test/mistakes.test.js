// The ways back from a mistake.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./mistakes.js')
