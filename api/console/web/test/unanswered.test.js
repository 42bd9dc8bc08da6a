// Travellers who cannot answer, or who lie. The questions need a list that no other test changes.
// size: medium
import { runInBrowser } from './suite.js'

await runInBrowser('./unanswered.js')
