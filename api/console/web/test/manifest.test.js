// Manifests, and the administrators' screens on a tablet.
import { runInBrowser } from './suite.js'

await runInBrowser('./manifest.js')
