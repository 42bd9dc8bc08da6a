// The page on which supervisors and administrators start, and their navigation.
import { runInBrowser } from './suite.js'

await runInBrowser('./today.js')
