// Imported together, these become one file, which the first paint waits for.
import './tokens.css'
import './base.css'
import './components.css'
import '../shell/shell.css'
import '../desk/desk.css'
import '../lead/lead.css'

export type Theme = 'auto' | 'light' | 'dark'

/** The display chosen on this device; given one, chooses it. */
export function theme(choose?: Theme): Theme {
  if (choose) localStorage.setItem('theme', choose)
  const now = (localStorage.getItem('theme') ?? 'auto') as Theme
  document.documentElement.dataset.theme = now
  return now
}
