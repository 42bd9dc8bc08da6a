// Random acts of an officer, a supervisor and the link, at the desk and in a manifest.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./random.js')
