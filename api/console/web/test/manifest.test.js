// Manifests, and the administrators' screens on a tablet.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./manifest.js')
