// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./borderguide.js')
