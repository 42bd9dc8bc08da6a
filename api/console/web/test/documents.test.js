// The officer's work with documents, readers, results and questions.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./zone.js', './reader.js', './inserted.js', './losses.js', './result.js', './papers.js', './questions.js')
