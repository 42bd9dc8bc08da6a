// The administrators' and auditors' screens.
// size: large
import { runInBrowser } from './suite.js'

await runInBrowser(
  './office.js', './provisional.js', './entries.js', './choices.js', './languages.js', './passkeys.js', './outcome.js', './many.js',
)
