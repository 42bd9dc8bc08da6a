// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./guides.js')
