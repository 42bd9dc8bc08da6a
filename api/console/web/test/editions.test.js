// An edition that ends an alert on which somebody is held, and the person's return to the list.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./editions.js')
