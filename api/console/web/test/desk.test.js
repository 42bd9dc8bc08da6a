// The officer's screens.
import { runInBrowser } from './suite.js'

await runInBrowser(
  './officer.js', './zone.js', './reader.js', './inserted.js', './losses.js', './result.js', './papers.js', './questions.js',
)
