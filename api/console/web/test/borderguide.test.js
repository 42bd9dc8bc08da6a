// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./borderguide.js')
