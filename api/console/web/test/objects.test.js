// Boats, vehicles and phones.
import { runInBrowser } from './suite.js'

await runInBrowser('./objects.js')
