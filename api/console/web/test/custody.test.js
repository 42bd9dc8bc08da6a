// One stop on every surface, and its custody.
import { runInBrowser } from './suite.js'

await runInBrowser('./custody.js')
