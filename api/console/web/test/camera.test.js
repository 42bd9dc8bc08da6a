// The face in the open camera, and poor photos.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser('./camera.js')
