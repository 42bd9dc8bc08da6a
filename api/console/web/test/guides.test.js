// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./guides.js')
