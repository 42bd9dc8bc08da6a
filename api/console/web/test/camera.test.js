// The face in the open camera, and poor photos.
import { runInBrowser } from './suite.js'

await runInBrowser('./camera.js')
