// Posts and services as known names: the lists, the warnings and the flags on the screens for accounts and keys.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./offices.js')
