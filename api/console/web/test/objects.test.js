// Boats, vehicles and phones.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./objects.js')
